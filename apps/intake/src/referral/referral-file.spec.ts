import { AttentionCleared, referralNumberOf, ReturnErased } from '@safeguard/contracts';
import { DEMO_USERS } from '@safeguard/identity';
import type { DemoUserName } from '@safeguard/identity';
import { until } from '@safeguard/testing';
import type { Response } from 'supertest';
import type { ActingIntake } from '../../test/acting-intake.js';
import {
  accountOf,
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
import { IdentityVault } from '../vault/identity-vault/identity-vault.service.js';
import { KeyHousekeepingService } from '../vault/key-store/key-housekeeping.service.js';
import { ReferralDrafts } from './form/referral-drafts.service.js';
import { ReferralIndex } from './lifecycle/referral-index.service.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await startWithMechanisms();
});
afterAll(() => intake.stop());
beforeEach(() => passTo(intake, '2027-09-01T10:00:00Z'));

type Fields = Record<string, string>;

const reasons = WHY;
const named = (given: string, family: string) => ({ identity: { names: [{ given, family }], birthDate: '1991-02-03' } });
const get = async (user: DemoUserName, path: string) => bodyOf<Response['body']>(await intake.get(user, path));
const idsIn = ({ items }: { items: { referralId: string }[] }) => items.map(({ referralId }) => referralId);
const search = async (user: DemoUserName, text: string) => idsIn(bodyOf(await intake.post(user, '/api/referrals/search', { text })));
const rows = async (sql: string, ...values: unknown[]) => (await intake.outside.query(sql, values)).rows;

const hasKey = async (id: string) => (await intake.app.get(IdentityVault).openPersons([id])).hasKeyOf(id);

/** Creates a referral that is confirmed in Georgia and whose reflection period is over. */
async function closable(differences: object = {}): Promise<string> {
  const id = await refer(intake, { mechanism: 'ge', ...differences });
  await decide(intake, id, 'status', 'positive', { body: 'law-enforcement', document: 'Order 12' });
  await passTo(intake, '2027-10-05T10:00:00Z');
  return id;
}

describe('the form', () => {
  test('needs only three questions answered, and reports all validation errors at once', async () => {
    const least = { mechanism: 'gb', encounteredAt: '2027-09-01T09:00:00Z', ageGroup: 'adult', consent: 'given' };
    const { referralId } = bodyOf<Fields>(await intake.post('felix.responder', '/api/referrals', least));
    expect(await fileOf(intake, referralId)).toMatchObject({
      referrerKind: 'labour-inspectorate',
      person: { identity: null, urgency: null },
    });

    const pointers = async (differences: object) =>
      (await intake.post('felix.responder', '/api/referrals', { ...least, ...differences })).body.errors.map(
        ({ pointer }: Fields) => pointer,
      );
    const wrong = {
      encounteredAt: '2027-09-02T09:00:00Z',
      consent: 'unable',
      identity: { birthDate: '2012' },
      screening: { hunger: 'yes' },
    };
    expect(await pointers(wrong)).toEqual(['#/screening/hunger', '#/encounteredAt', '#/ageGroup', '#/unableReasons']);
    expect(await pointers({ mechanism: undefined })).toEqual(['#/mechanism']);
    expect(await pointers({ consent: 'child' })).toEqual(['#/consent']);
  });

  test('an adult who cannot decide is referred, and an assessment is awaited', async () => {
    const id = await refer(intake, { consent: 'unable', unableReasons: 'Unconscious in hospital.' });
    expect(await fileOf(intake, id)).toMatchObject({ consents: [], person: { awaitsCapacityAssessment: true } });
    await record(intake, 'ida.identifier', id, 'capacity', { isAble: true, assessedOn: '2027-09-01', reasons });
    expect((await fileOf(intake, id)).person?.awaitsCapacityAssessment).toBe(false);
  });

  test('a draft that was saved again after it was read is neither overwritten nor deleted by a submission', async () => {
    const { draftId, draftVersion } = bodyOf<Fields>(await intake.post('fiona.responder', '/api/referral-drafts', { form: {} }));
    const path = `/api/referral-drafts/${draftId}`;
    const save = (summary: string) => intake.send('put', 'fiona.responder', path, { form: { summary }, draftVersion });
    const submit = (version: string) => intake.post('fiona.responder', '/api/referrals', referralForm({ draftId, draftVersion: version }));
    const saved = bodyOf<Fields>(await save('First tab'));
    expect(refusalOf(await save('Second tab'))).toBe('412 revision-changed');
    expect(refusalOf(await submit(draftVersion))).toBe('412 revision-changed');
    expect(await get('fiona.responder', path)).toMatchObject({ form: { summary: 'First tab' }, draftVersion: saved.draftVersion });
    bodyOf(await submit(saved.draftVersion));
    expect(refusalOf(await intake.get('fiona.responder', path))).toBe('404 not-found');
  });

  test('a draft is encrypted, can be resumed only by its author, and is deleted when idle', async () => {
    const { draftId } = bodyOf<Fields>(await intake.post('fiona.responder', '/api/referral-drafts', { form: { summary: 'Half' } }));
    const [path, form] = [`/api/referral-drafts/${draftId}`, named('Draftina', 'Halfway')];
    bodyOf(await intake.send('put', 'fiona.responder', path, { form }));
    expect(await get('fiona.responder', '/api/referral-drafts')).toMatchObject({ items: [{ draftId, form }] });
    expect(refusalOf(await intake.get('felix.responder', path))).toBe('404 not-found');
    expect(refusalOf(await intake.send('put', 'ida.identifier', path, { form: {} }))).toBe('404 not-found');
    expect(await rows(`SELECT FROM referral_draft WHERE encode(sealed, 'escape') LIKE '%Draftina%'`)).toEqual([]);
    expect(await search('ida.identifier', 'Draftina Halfway')).toEqual([]);

    await passTo(intake, new Date(Date.parse((await get('fiona.responder', path)).keptUntil) + 1_000));
    await intake.app.get(ReferralDrafts).eraseIdle();
    expect([refusalOf(await intake.get('fiona.responder', path)), await hasKey(draftId)]).toEqual(['404 not-found', false]);
  });

  test('a repeated request creates only one referral', async () => {
    const [form, sent] = [referralForm(), { key: 'the-same-request' }];
    const submit = async () => bodyOf<Fields>(await intake.post('fiona.responder', '/api/referrals', form, sent)).referralId;
    expect(await submit()).toBe(await submit());
  });
});

describe('access', () => {
  let id: string;
  beforeAll(async () => {
    await passTo(intake, '2027-09-01T10:00:00Z');
    id = await refer(intake, { ...named('Thuy', 'Luong'), summary: 'Met at the car wash.' });
    for (const user of ['konrad.counsellor', 'rita.representative'] as const) await invite(intake, id, user);
    await record(intake, 'rita.representative', id, 'cooperation', { given: true });
    await decide(intake, id, 'initial', 'positive');
  });

  test('each role sees its part of the referral', async () => {
    const seen = async (user: DemoUserName) =>
      (await fileOf(intake, id, user)).records.map(({ kind, content }) => (content === null ? `(${kind})` : kind)).join(' ');
    expect(await seen('rita.representative')).toBe('form consent access access cooperation decision');
    expect(await seen('konrad.counsellor')).toBe('form consent access access (decision)');
    expect(await seen('mona.monitor')).toBe('(consent) (decision)');
    const ofMonitor = JSON.stringify([await fileOf(intake, id, 'mona.monitor'), await get('mona.monitor', '/api/referrals?names=true')]);
    for (const secret of ['Luong', 'car wash', reasons, 'rita']) expect(ofMonitor).not.toContain(secret);
  });

  test('officers, other identifiers and people who were not invited find nothing', async () => {
    for (const user of ['olga.officer', 'sara.senior', 'fiona.responder'] as const)
      for (const path of ['/api/referrals', `/api/referrals/${id}`]) expect(refusalOf(await intake.get(user, path))).toBe('403 forbidden');
    for (const user of ['iris.identifier', 'gabor.guardian'] as const) {
      expect(refusalOf(await intake.get(user, `/api/referrals/${id}`))).toBe('404 not-found');
      expect(refusalOf(await attempt(intake, user, id, 'whereabouts', { isMissing: true }))).toBe('404 not-found');
      expect([idsIn(await get(user, '/api/referrals')), await search(user, 'Thuy Luong')]).toEqual([[], []]);
    }
  });

  test('the database shows each role the same records as the API, and lets no caller write', async () => {
    const client = await intake.connections.open('intake_acts');
    for (const [user, { organisation, roles }] of Object.entries(DEMO_USERS)) {
      const context = [organisation, await accountOf(intake, user as DemoUserName), roles.join()];
      await client.query(
        `SELECT set_config('app.organisation', $1, false), set_config('app.user_id', $2, false), set_config('app.roles', $3, false)`,
        context,
      );
      const stored = await client.query('SELECT kind FROM referral_record WHERE referral_id = $1 ORDER BY position', [id]);
      const shown = (await intake.get(user as DemoUserName, `/api/referrals/${id}`)).body.records ?? [];
      expect([user, stored.rows]).toEqual([user, shown.map(({ kind }: Fields) => ({ kind }))]);
      expect((await client.query(`UPDATE referral SET state = 'refused'`)).rowCount).toBe(0);
    }
    const move = 'SELECT move_referral_record(record_id, referral_id, NULL) FROM referral_record';
    await client.query(`SELECT set_config('app.organisation', 'system', false), set_config('app.roles', 'system', false)`);
    await expect(client.query(move)).rejects.toThrow('only a record made during a join');
    await expect(client.query('DELETE FROM referral_record')).rejects.toMatchObject({ code: '42501' });
  });

  test('the referrer can read the form as it was sent, but no later changes', async () => {
    await record(intake, 'konrad.counsellor', id, 'details', named('Thuy', 'Duong'));
    const receipt = await get('fiona.responder', `/api/referral-receipts/${id}`);
    expect(Object.keys(receipt).toSorted()).toEqual([
      'form',
      'isBedRequested',
      'isScreened',
      'kind',
      'language',
      'mechanism',
      'number',
      'referralId',
      'screeningResult',
      'submittedAt',
    ]);
    expect((await fileOf(intake, id)).person).toMatchObject(named('Thuy', 'Duong'));
    expect(receipt.form).toMatchObject(named('Thuy', 'Luong'));
    expect(idsIn(await get('fiona.responder', '/api/referral-receipts'))).toContain(id);
    expect(refusalOf(await intake.get('felix.responder', `/api/referral-receipts/${id}`))).toBe('404 not-found');
    for (const text of ['Duong Thuy', 'Thuy Luong', referralNumberOf(id)]) expect(await search('konrad.counsellor', text)).toEqual([id]);
  });

  test("revoked access ends at once, and the monitor is alerted if it was a lawyer's", async () => {
    await record(intake, 'ida.identifier', id, 'invitations/end', {
      userId: await accountOf(intake, 'rita.representative'),
      role: 'representative',
    });
    expect(refusalOf(await intake.get('rita.representative', `/api/referrals/${id}`))).toBe('404 not-found');
    expect(await intake.alert('AL-31', { caseRef: id })).toMatchObject({ audience: [{ role: 'monitor' }] });
  });
});

test('the queue is ordered by deadline across pages, with work without a deadline last', async () => {
  const made = [];
  for (const mechanism of ['be', 'gb', 'ge']) made.push(await refer(intake, { mechanism, ...named('Queue', mechanism) }));
  const items = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const page = await get('ida.identifier', `/api/referrals?limit=2&names=true${cursor === '' ? '' : `&cursor=${cursor}`}`);
    items.push(...page.items);
    cursor = page.nextCursor;
  }
  expect(idsIn({ items })).toEqual(idsIn(await get('mona.monitor', '/api/referrals')));
  expect(items.filter(({ referralId }) => made.includes(referralId)).map(({ name, dueFor }) => `${name} ${dueFor}`)).toEqual([
    'Queue ge status',
    'Queue gb initial',
    'Queue be document',
  ]);
});

test('withdrawing consent stops sharing and leaves the identification open', async () => {
  const id = await refer(intake, { shareWithReturn: true });
  const consents = async () => (await fileOf(intake, id)).consents.map(({ code, given }) => `${code} ${given}`);
  expect(await consents()).toEqual(['CN-08 true', 'CN-09 true']);
  expect((await record(intake, 'ida.identifier', id, 'consents', { code: 'CN-08', given: false })).state).toBe('referred');
  expect(await consents()).toEqual(['CN-08 false', 'CN-09 false']);
  expect(refusalOf(await attempt(intake, 'ida.identifier', id, 'consents', { code: 'CN-08', given: true }))).toBe('403 forbidden');
  expect((await decide(intake, id, 'initial', 'positive')).state).toBe('reasonable-grounds');
});

test('a missing person raises AL-20 until found, and keeps their status', async () => {
  const id = await refer(intake);
  await decide(intake, id, 'initial', 'positive');
  expect((await record(intake, 'ida.identifier', id, 'whereabouts', { isMissing: true })).state).toBe('reasonable-grounds');
  const { dedupeKey } = await intake.alert('AL-20', { caseRef: id });
  await record(intake, 'ida.identifier', id, 'whereabouts', { isMissing: false });
  await until(() => intake.notification.neighbour.of(AttentionCleared).find((cleared) => cleared['dedupeKey'] === dedupeKey));
});

test('a case conference keeps positions, dissent and tasks', async () => {
  const id = await refer(intake);
  const positions = [{ role: 'police', position: 'Wait for the interview.', dissents: true }];
  const tasks = [{ task: 'Book an interpreter.', owner: 'ngo', dueOn: '2027-09-08' }];
  const held = {
    participants: ['identifier', 'police'],
    personHeard: true,
    representativeHeard: false,
    conclusion: reasons,
    positions,
    tasks,
  };
  await record(intake, 'ida.identifier', id, 'conferences', held);
  expect((await fileOf(intake, id)).records.at(-1)).toMatchObject({
    facts: { hasDissent: true, personHeard: true },
    content: { positions, tasks },
  });
});

test('a second referral is found as similar and attached; its findings and reflection period join the first', async () => {
  const first = await refer(intake, { mechanism: 'ge', ...named('Blessing', 'Okonkwo') });
  await passTo(intake, '2027-09-10T10:00:00Z');
  const report = { mechanism: 'ge', ...named('Blesing', 'Okonkwo'), ageGroup: 'in-doubt', exploitationTypes: ['ForcedCriminality'] };
  const second = await refer(intake, report, 'felix.responder');
  const receipt = await get('felix.responder', `/api/referral-receipts/${second}`);
  expect((await fileOf(intake, second)).similar).toMatchObject([{ referralId: first }]);

  await record(intake, 'ida.identifier', first, 'attachments', { referralId: second, reasons });
  expect(await fileOf(intake, second)).toMatchObject({ state: 'closed', attachedTo: first });
  expect(await fileOf(intake, first)).toMatchObject({
    similar: [],
    reflection: { through: '2027-10-10' },
    person: { ageGroup: 'in-doubt', exploitationTypes: ['ForcedLabour', 'ForcedCriminality'] },
  });
  expect(await get('felix.responder', `/api/referral-receipts/${second}`)).toEqual(receipt);
});

describe('two people edit one referral', () => {
  const write = (user: DemoUserName, id: string, path: string, body: object, revision: number) =>
    intake.post(user, `/api/referrals/${id}/${path}`, body, { revision });
  const blindly = (user: DemoUserName, id: string, path: string, body: object) =>
    intake.post(user, `/api/referrals/${id}/${path}`, body, { isBlind: true });
  const guardian = { appointedOn: '2027-09-01', appointedBy: 'court' };

  test.each([
    ['details', { urgency: ['medical', 'danger'] }, { urgency: ['medical'], dependants: 2 }],
    ['details', { identity: { contact: { safeWay: 'Her sister' } } }, named('Stale', 'Name')],
    ['asylum', { status: 'wish' }, { status: 'none' }],
    ['age', { ageGroup: 'child', reasons }, { ageGroup: 'adult', reasons }],
    ['guardian', { ...guardian, name: 'One' }, { ...guardian, name: 'Other' }],
    ['whereabouts', { isMissing: true }, { isMissing: false }],
  ])('%s: %j is not overwritten by a user who has not seen it', async (path, first, second) => {
    const id = await refer(intake);
    const { revision } = await fileOf(intake, id);
    bodyOf(await write('ida.identifier', id, path, first, revision));
    const refused = await write('ivan.identifier', id, path, second, revision);
    expect([refusalOf(refused), refused.body.revision]).toEqual(['412 revision-changed', revision + 1]);
    expect(refusalOf(await blindly('ivan.identifier', id, path, second))).toBe('428 revision-required');
    expect((await fileOf(intake, id)).revision).toBe(revision + 1);
    bodyOf(await write('ivan.identifier', id, path, second, revision + 1));
    bodyOf(await blindly('ivan.identifier', id, path, second));
    bodyOf(await attempt(intake, 'ida.identifier', id, path, first));
  });

  test.each(['an older', 'no'])('%s revision is accepted for other fields, other records and a withdrawal of consent', async (sent) => {
    const id = await refer(intake);
    await invite(intake, id, 'rita.representative');
    const { revision } = await fileOf(intake, id);
    await record(intake, 'ida.identifier', id, 'details', { urgency: ['danger'] });
    await record(intake, 'rita.representative', id, 'consents', { code: 'CN-09', given: true });
    const note = { kind: 'call', text: 'Called the shelter.' };
    for (const [path, body] of [
      ['details', { dependants: 2 }],
      ['asylum', { status: 'wish' }],
      ['notes', note],
      ['notes', note],
      ['consents', { code: 'CN-09', given: false }],
    ] as const)
      bodyOf(await (sent === 'no' ? blindly : write)('ivan.identifier', id, path, body, revision));
    expect((await fileOf(intake, id)).person).toMatchObject({ urgency: ['danger'], dependants: 2 });
  });

  test('the revision does not reveal a record that the reader may not see', async () => {
    const id = await refer(intake);
    await invite(intake, id, 'rita.representative');
    const { revision } = await fileOf(intake, id);
    await record(intake, 'rita.representative', id, 'offences', { category: 'other', compelled: true, status: 'charged' });
    expect((await fileOf(intake, id)).revision).toBe(revision);
  });
});

test('a referral keeps the mechanism description that it was opened under', async () => {
  const id = await refer(intake);
  await rows(
    `INSERT INTO referral_mechanism SELECT 'earlier', jsonb_set(description, '{steps,0,within}', '"10wd"')
       FROM referral_mechanism JOIN referral ON digest = mechanism_digest WHERE referral_id = $1`,
    id,
  );
  await rows(`UPDATE referral SET mechanism_digest = 'earlier' WHERE referral_id = $1`, id);
  expect(await fileOf(intake, id)).toMatchObject({ mechanism: { digest: 'earlier' }, dueAt: expect.stringMatching(/^2027-09-15/) });
  expect((await fileOf(intake, await refer(intake))).dueAt).toMatch(/^2027-09-08/);
});

test('the search index is rebuilt after a restore from a backup that lacks it', async () => {
  const id = await refer(intake, named('Restored', 'Person'));
  await rows('DELETE FROM referral_token');
  await intake.app.get(ReferralIndex).onModuleInit();
  expect(await search('ida.identifier', 'Restored Person')).toEqual([id]);
});

describe('data protection', () => {
  test("the keeper's data protection officer finds a referral, sees who read it, and exports all of it", async () => {
    const id = await refer(intake, { ...named('Oksana', 'Melnyk'), language: 'uk' });
    await decide(intake, id, 'initial', 'positive');
    await fileOf(intake, id, 'mona.monitor');
    expect(await search('dina.dpo', 'Oksana Melnyk')).toEqual([id]);
    const log = await get('dina.dpo', `/api/referrals/${id}/accesses`);
    expect(log.items.map(({ action, roles }: Fields) => `${action} ${roles}`)).toEqual([
      ...['referral.search dpo', 'referral.read monitor', 'referral.decide identifier', 'referral.submit first-responder'],
    ]);
    const [exported] = (await get('dina.dpo', `/api/referrals/${id}/export`)).files;
    expect(exported.history).toMatchObject([{ facts: named('Oksana', 'Melnyk') }, { referralRecord: 'consent' }, { facts: { reasons } }]);
    const { text } = await intake.get('dina.dpo', `/api/referrals/${id}/export/page`);
    for (const words of ['Melnyk', 'Форма направлення', 'Reasonable grounds decision']) expect(text).toContain(words);
    expect(text.match(/<span lang="en">[^<]*/g)).toBeNull();
    expect(refusalOf(await intake.get('dora.dpo', `/api/referrals/${id}/export`))).toBe('404 not-found');
  });

  test('a referral cannot be closed before its decisions and reflection period end, and then accepts no more records', async () => {
    const open = await refer(intake, { mechanism: 'ge' });
    const early = await attempt(intake, 'ida.identifier', open, 'closing', { reasons });
    expect(early.body.closingBlocks).toEqual(['decision-pending', 'reflection-running']);
    expect(refusalOf(await attempt(intake, 'dina.dpo', open, 'erasure', { reasons }))).toBe('409 referral-not-closed');

    const id = await closable();
    const { recordId } = await record(intake, 'ida.identifier', id, 'closing', { reasons });
    expect(refusalOf(await attempt(intake, 'ida.identifier', id, 'asylum', { status: 'wish' }))).toBe('409 referral-closed');
    expect(idsIn(await get('ida.identifier', '/api/referrals'))).not.toContain(id);
    expect((await record(intake, 'ivan.identifier', id, 'retractions', { recordId, reasons })).state).toBe('confirmed');
  });

  test('a closed file is erased on request', async () => {
    const id = await closable();
    await record(intake, 'ida.identifier', id, 'closing', { reasons });
    await record(intake, 'dina.dpo', id, 'erasure', { reasons });
    await intake.drain();
    expect(await hasKey(id)).toBe(false);
    expect(refusalOf(await intake.get('ida.identifier', `/api/referrals/${id}`))).toBe('404 not-found');
  });

  test('a file keeps its key until it is erased twelve months after closing', async () => {
    const id = await closable();
    await record(intake, 'ida.identifier', id, 'closing', { reasons });
    for (const instant of ['2028-09-20T10:00:00Z', '2028-10-05T09:00:00Z']) {
      await passTo(intake, instant);
      await intake.app.get(KeyHousekeepingService).purgeUnclaimed();
    }
    expect((await fileOf(intake, id)).person?.identity).not.toBeNull();

    await passTo(intake, '2028-10-05T11:00:00Z');
    await intake.drain();
    expect(await hasKey(id)).toBe(false);
    for (const table of ['referral', 'referral_record', 'referral_token'])
      expect(await rows(`SELECT FROM ${table} WHERE referral_id = $1`, id)).toEqual([]);
    expect(await intake.lastMessage(intake.notification, ReturnErased, { caseRef: id })).toMatchObject({ left: 'nothing' });
  });
});
