import type { ActingIntake } from '../../test/acting-intake.js';
import {
  activeAlerts,
  alertFor,
  attempt,
  bodyOf,
  decide,
  fileOf,
  invite,
  passTo,
  record,
  refer,
  referralForm,
  refusalOf,
  startWithMechanisms,
  WHY,
} from '../../test/referral-setup.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await startWithMechanisms();
});
afterAll(() => intake.stop());

const toMinute = (instant: unknown) => String(instant).slice(0, 16);
const hasAlert = async (id: string, start: string) => (await activeAlerts(intake, id)).some((key) => key.startsWith(start));

test('British deadlines skip Easter, and reflection runs until the final decision', async () => {
  await passTo(intake, '2027-03-24T10:00:00Z');
  const id = await refer(intake);
  expect(toMinute((await fileOf(intake, id)).dueAt)).toBe('2027-04-02T09:00');
  expect(await alertFor(intake, id, 'received')).toMatchObject({
    code: 'AL-52',
    audience: [{ role: 'identifier', organisation: 'authority-north' }],
  });

  await passTo(intake, '2027-04-01T11:00:00+01:00');
  expect((await decide(intake, id, 'initial', 'positive')).state).toBe('reasonable-grounds');
  expect((await fileOf(intake, id)).reflection).toEqual({ status: 'running', minimumThrough: '2027-05-01', through: null });
  const early = await attempt(intake, 'ida.identifier', id, 'decisions', { step: 'final', outcome: 'negative', reasons: WHY });
  expect([refusalOf(early), early.body.obstacle]).toEqual(['409 step-not-open', 'too-early']);

  await passTo(intake, '2027-06-15T11:00:00+01:00');
  expect((await decide(intake, id, 'final', 'positive')).state).toBe('confirmed');
  await passTo(intake, '2027-06-15T23:58:00+01:00');
  expect((await fileOf(intake, id)).reflection).toMatchObject({ status: 'running', through: '2027-06-15' });
  await passTo(intake, '2027-06-16T00:00:00+01:00');
  expect((await fileOf(intake, id)).reflection.status).toBe('ended');
});

test('an unchallenged refusal stays contested through the review window', async () => {
  await passTo(intake, '2028-01-27T10:00:00Z');
  const id = await refer(intake);
  await invite(intake, id, 'rita.representative');
  const { recordId, state } = await decide(intake, id, 'initial', 'negative');
  expect(state).toBe('contested');
  await passTo(intake, '2028-01-31T10:00:00Z');
  await record(intake, 'ida.identifier', id, 'notifications', { recordId, notifiedOn: '2028-01-31' });

  await passTo(intake, '2028-02-22T23:58:00Z');
  expect(await hasAlert(id, 'AL-54')).toBe(false);
  await passTo(intake, '2028-02-23T00:00:00Z');
  expect(await alertFor(intake, id, 'review-window')).toMatchObject({ code: 'AL-54', audience: [{ role: 'representative' }] });
  await passTo(intake, '2028-03-01T23:58:00Z');
  expect(await fileOf(intake, id)).toMatchObject({
    state: 'contested',
    challenge: 'review-pending',
    reviewWindow: { through: '2028-03-01' },
  });
  await passTo(intake, '2028-03-02T00:00:00Z');
  expect(await fileOf(intake, id)).toMatchObject({ state: 'refused', challenge: 'none', reflection: { status: 'not-offered' } });
  expect(await activeAlerts(intake, id)).toEqual([]);
  const listed = bodyOf<{ items: { referralId: string }[] }>(await intake.get('ida.identifier', '/api/referrals?state=refused'));
  expect(listed.items.map(({ referralId }) => referralId)).toEqual([id]);
});

test('an adult’s refusal stores one anonymous notification and no identity', async () => {
  await passTo(intake, '2027-05-10T10:00:00Z');
  const stored = async () =>
    (
      await intake.outside.query(
        'SELECT (SELECT count(*) FROM referral_record) AS records, (SELECT count(*) FROM referral_token) AS tokens',
      )
    ).rows;
  const before = await stored();
  const screening = { 'excessive-hours': 'yes', 'little-pay': 'yes', 'documents-taken': 'yes', confinement: 'yes' };
  const form = referralForm({ consent: 'refused', screening });
  const { draftId } = bodyOf<{ draftId: string }>(await intake.post('fiona.responder', '/api/referral-drafts', { form }));

  const receipt = bodyOf(await intake.post('fiona.responder', '/api/referrals', { ...form, draftId }));
  expect(receipt).toMatchObject({ kind: 'anonymous', referralId: null, number: null, screeningResult: 'strong-signs' });
  expect(await stored()).toEqual(before);
  expect((await intake.outside.query('SELECT FROM referral_draft')).rowCount).toBe(0);
  expect((await intake.outside.query(`SELECT to_jsonb(n) - 'notification_id' AS kept FROM referral_notification n`)).rows).toEqual([
    {
      kept: {
        ...{ organisation: 'authority-north', mechanism: 'gb', quarter: '2027-Q2', referrer_kind: 'ngo' },
        ...{ gender: 'feminine', nationalities: ['VN'], exploitation_types: ['ForcedLabour'] },
      },
    },
  ]);
});

test("in Belgium, a person whose age is in doubt is referred without consent and gets a child's periods", async () => {
  await passTo(intake, '2027-11-30T09:00:00+01:00');
  const withDocument = async (differences: object) => {
    const id = await refer(intake, { mechanism: 'be', ...differences });
    await record(intake, 'ida.identifier', id, 'opinions', { step: 'document', outcome: 'positive', reasons: WHY });
    await decide(intake, id, 'document', 'positive', { document: 'Annex 15, no. 4711' });
    return id;
  };
  const id = await withDocument({ ageGroup: 'in-doubt', consent: 'refused' });
  const child = await fileOf(intake, id);
  expect(child).toMatchObject({ state: 'reasonable-grounds', dueFor: 'guardian', reflection: { through: '2028-02-29' } });
  expect(toMinute(child.guardianDueAt)).toBe('2027-12-02T08:00');
  expect(await fileOf(intake, await withDocument({}))).toMatchObject({ guardianDueAt: null, reflection: { through: '2028-01-14' } });

  await passTo(intake, '2027-12-02T09:01:00+01:00');
  expect(await hasAlert(id, 'AL-52:overdue')).toBe(true);
  await record(intake, 'ida.identifier', id, 'guardian', { name: 'G. Peeters', appointedOn: '2027-12-02', appointedBy: 'court' });
  expect(await hasAlert(id, 'AL-52:overdue')).toBe(false);
  // A later finding of adulthood does not shorten the period.
  await record(intake, 'ida.identifier', id, 'age', { ageGroup: 'adult', reasons: WHY });
  expect((await fileOf(intake, id)).reflection.through).toBe('2028-02-29');
});

test("Georgia's panel is overdue on Sunday, and confirms by four votes to one without co-operation", async () => {
  await passTo(intake, '2027-06-04T16:00:00+04:00');
  const id = await refer(intake, { mechanism: 'ge' });
  await passTo(intake, '2027-06-06T15:58:00+04:00');
  expect(await hasAlert(id, 'AL-52:overdue')).toBe(false);
  await passTo(intake, '2027-06-06T16:01:00+04:00');
  expect(toMinute((await alertFor(intake, id, 'step-overdue'))['dueAt'])).toBe('2027-06-06T12:00');

  await passTo(intake, '2027-06-07T10:00:00+04:00');
  const dissent = { member: 'E', vote: 'against', reasons: 'The dates do not fit.' };
  const positions = [...['A', 'B', 'C', 'D'].map((member) => ({ member, vote: 'for' })), dissent];
  await decide(intake, id, 'status', 'positive', { positions });
  const file = await fileOf(intake, id);
  expect(file).toMatchObject({ state: 'confirmed', dueFor: null, reflection: { status: 'running', through: '2027-07-04' } });
  expect(file.records.at(-1)).toMatchObject({ facts: { body: 'permanent-group', votes: { for: 4, against: 1 } }, content: { positions } });
  expect(await activeAlerts(intake, id)).toEqual([]);
});
