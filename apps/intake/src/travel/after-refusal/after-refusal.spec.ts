import { AttentionCleared, AttentionRaised } from '@safeguard/contracts';
import { readFileSync } from 'node:fs';
import { ActingIntake, REASONS, REFUSE } from '../../../test/acting-intake.js';
import { act, actAs, OLGA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

const DAY_MS = 86_400_000;
const post = (file: CaseFile, action: string, body: object) => intake.act('olga.officer', file, action, body);
const read = async (file: CaseFile) => (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body;
const notify = (file: CaseFile, understood = true) =>
  post(file, 'notified', { told: ['person'], language: 'en', understood, copyHandedOver: true });
const close = (file: CaseFile, reason = 'refusal-final') => intake.act('sara.senior', file, 'closing', { reason, explanation: REASONS });
const retract = (file: CaseFile, actId: string) => post(file, 'retraction', { actId, reason: 'wrong-details', explanation: REASONS });
const waiting = async (): Promise<number> => (await intake.get('mona.monitor', '/api/returns/figures')).body.waitsAfterRefusal;
const fromNow = (ms: number) => new Date(intake.clock.now().getTime() + ms).toISOString();

async function refused(referForProtection = true): Promise<CaseFile> {
  const file = await intake.given();
  expect((await post(file, 'decision', { ...REFUSE, referForProtection })).body.state).toBe('refused');
  return file;
}

/** The case's next step on the worklist, or undefined if it has left the worklist. */
async function listedStep({ caseRef }: CaseFile): Promise<string | undefined> {
  const { items } = (await intake.get('olga.officer', '/api/returns?state=refused&state=withdrawn&isOpen=true&order=due')).body;
  return items.find((each: CaseFile) => each.caseRef === caseRef)?.nextStep.action;
}

test('a referred case stays open until the person is notified and protection has an outcome, which can be corrected', async () => {
  const before = await waiting();
  const file = await refused();
  expect([await listedStep(file), await waiting()]).toEqual(['notify', before + 1]);
  await notify(file, false);
  expect(await listedStep(file)).toBe('notify');
  await notify(file);
  expect(await listedStep(file)).toBe('protection');
  expect(await read(file)).toMatchObject({ turn: { whose: 'officer' }, dueOn: expect.any(String) });
  for (const reason of ['refusal-final', 'duplicate', 'transferred'])
    expect((await close(file, reason)).body.refusals).toEqual(['person-waits']);
  expect((await post(file, 'protection-outcome', { outcome: 'none' })).body.errors[0].pointer).toBe('#/reasons');

  const slip = (await post(file, 'protection-outcome', { outcome: 'toleration' })).body;
  expect(slip).toMatchObject({ state: 'refused', revision: 1 });
  expect([await listedStep(file), await waiting()]).toEqual([undefined, before]);
  expect((await post(file, 'protection-outcome', { outcome: 'asylum-claim' })).body.type).toBe('/problems/nothing-awaited');
  expect((await retract(file, slip.actId)).status).toBe(200);
  expect(await listedStep(file)).toBe('protection');
  const { actId } = (await post(file, 'protection-outcome', { outcome: 'residence-permit' })).body;
  expect(await read(file)).toMatchObject({ afterRefusal: { outcome: 'residence-permit' }, turn: { whose: 'nobody' }, dueOn: null });
  expect((await close(file)).body.state).toBe('closed');
  expect((await retract(file, actId)).body.type).toBe('/problems/not-retractable');
});

test('the lawyer is told of the outcome and reads it, but a counsellor and the messages do not show it', async () => {
  const file = await refused();
  for (const [user, role] of [
    ['rita.representative', 'representative'],
    ['konrad.counsellor', 'counsellor'],
  ] as const)
    expect(
      (
        await intake.post('olga.officer', `/api/returns/${file.caseRef}/access`, {
          userId: `${intake.issuer.issuers[0]!.issuer}|${user}`,
          role,
        })
      ).status,
    ).toBe(201);
  const { actId } = (await post(file, 'protection-outcome', { outcome: 'asylum-claim' })).body;
  const alert = await intake.alert('AL-134', file);
  expect(alert).toMatchObject({ audience: [{ role: 'representative' }], reasons: ['protection-recorded'] });
  for (const path of ['', '/timeline']) {
    expect((await intake.get('rita.representative', `/api/returns/${file.caseRef}${path}`)).text).toContain('asylum-claim');
    expect((await intake.get('konrad.counsellor', `/api/returns/${file.caseRef}${path}`)).text).not.toContain('asylum-claim');
  }
  expect(await listedStep(file)).toBe('notify');
  await retract(file, actId);
  await post(file, 'protection-outcome', { outcome: 'toleration' });
  await intake.drain();
  const raised = intake.notification.neighbour.of(AttentionRaised, file.caseRef);
  expect(raised).toContainEqual(expect.objectContaining({ code: 'AL-134', reasons: ['protection-corrected'] }));
});

test('AL-65: the outcome of protection closes the referral alert, and retracting the outcome raises it again', async () => {
  const file = await refused();
  const { dedupeKey } = await intake.alert('AL-65', file);
  const counts = async () => {
    await intake.drain();
    const { neighbour } = intake.notification;
    const [raised, cleared] = [neighbour.of(AttentionRaised, file.caseRef), neighbour.of(AttentionCleared)].map(
      (messages) => messages.filter((each) => each['dedupeKey'] === dedupeKey).length,
    );
    return { raised, cleared };
  };
  const { actId } = (await post(file, 'protection-outcome', { outcome: 'residence-permit' })).body;
  expect(await counts()).toEqual({ raised: 1, cleared: 1 });
  await retract(file, actId);
  expect(await counts()).toEqual({ raised: 2, cleared: 1 });
});

test('the letter repeats the remedies notice of the signed decision, even if the authority has changed its text', async () => {
  const setNotice = (refusal?: string) => intake.send('put', 'sara.senior', '/api/decision-texts', { refusal });
  const remediesOf = async ({ caseRef }: CaseFile) =>
    (await intake.get('olga.officer', `/api/returns/${caseRef}/letter?purpose=safeguard-review`)).body.remedies;
  const earlier = await refused();
  await setNotice('Appeal within one month.');
  const file = await refused();
  expect(await remediesOf(earlier)).toBeNull();
  expect((await setNotice()).status).toBe(200);
  expect(await remediesOf(file)).toEqual({ appeal: 'Appeal within one month.', suspension: null, urgentRelief: null, body: null });
});

test('failed attempts end the duty to notify, but not the duty to record an outcome', async () => {
  const [plain, referred] = [await refused(false), await refused()];
  const unreachable = (file: CaseFile, ...times: string[]) =>
    post(file, 'unreachable', { attempts: times.map((at) => ({ at, way: 'call' })) });
  const [first, second] = [fromNow(-2_000), fromNow(-1_000)];
  for (const times of [[first], [first, first], [first, fromNow(-DAY_MS)], [first, fromNow(DAY_MS)]])
    expect((await unreachable(plain, ...times)).status).toBe(422);
  for (const file of [plain, referred]) expect((await unreachable(file, first, second)).status).toBe(200);
  expect([await listedStep(plain), await listedStep(referred)]).toEqual([undefined, 'protection']);
  expect((await read(plain)).afterRefusal.failedAttempts).toHaveLength(2);
  expect(await intake.alert('AL-135', plain)).toMatchObject({ audience: [{ role: 'monitor' }] });
  expect((await unreachable(await intake.given(), first, second)).body.type).toBe('/problems/nothing-awaited');
});

test('withdrawing a refused return ends no duty, and the database refuses to close it unless the person has died', async () => {
  const file = await refused(false);
  expect((await post(file, 'withdrawal', { by: 'authority', reasons: REASONS })).body.state).toBe('withdrawn');
  expect(await listedStep(file)).toBe('notify');
  expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}/letter?purpose=safeguard-review`)).body.outcome).toBe('refused');
  const closing = intake.acts.query(
    `INSERT INTO closing (closing_id, return_id, reason, closed_at, recorded_at, act_id)
     VALUES (gen_random_uuid(), $1, 'withdrawn', guard_now(), guard_now(), $2)`,
    [file.returnId, await act(intake.acts, file.returnId, 'close')],
  );
  await expect(closing).rejects.toMatchObject({ constraint: 'closing_while_waiting' });
  expect((await close(file, 'death')).body.state).toBe('closed');
});

test('AL-133: an overdue step raises an alert until it is done, and an upgrade allows 30 days for earlier refusals', async () => {
  const [earlier, closed] = [await refused(), await refused(false)];
  await notify(closed);
  await close(closed);
  await intake.outside.query(readFileSync('apps/intake/src/database/migrations/202701052001-waiting-after-refusal.data.sql', 'utf8'));
  const file = await refused();
  await intake.clock.advance({ days: 10 });
  const { dedupeKey } = await intake.alert('AL-133', file);
  expect((await read(earlier)).dueOn > fromNow(18 * DAY_MS)).toBe(true);
  expect([await listedStep(earlier), (await read(closed)).state]).toEqual(['notify', 'closed']);
  await notify(file);
  await intake.drain();
  expect(intake.notification.neighbour.of(AttentionCleared).map((each) => each['dedupeKey'])).toContain(dedupeKey);
});
