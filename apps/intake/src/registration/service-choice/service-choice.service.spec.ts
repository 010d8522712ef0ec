import { randomUUID } from 'node:crypto';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { addRequest, addReview, actAs, OLGA, revise } from '../../../test/case-file.js';
import { BASELINE_SERVICES, safeguards } from '../../../test/snapshots.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

const without = (code: string) => BASELINE_SERVICES.filter((service) => service !== code);
const WITHOUT_LAWYER = without('SV-16');
const DECLINED = { service: 'SV-16', choice: 'declined-after-counselling', document: 'Form 7 of the file' };

test('a service declined after counselling counts as covered for an adult returning voluntarily, until the choice changes', async () => {
  const file = await intake.given({ confirmed: WITHOUT_LAWYER });
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).status).toBe(409);
  expect((await intake.act('olga.officer', file, 'service-choices', DECLINED)).body).toMatchObject({ state: 'ready-for-decision' });
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ state: 'approved' });
  const accepted = { service: 'SV-16', choice: 'accepted' };
  expect((await intake.act('olga.officer', file, 'service-choices', accepted)).body).toMatchObject({ state: 'suspended' });
});

test('a refusal timestamped by a clock that runs fast does not override a later acceptance', async () => {
  const file = await intake.given({ confirmed: WITHOUT_LAWYER });
  const happenedAt = new Date(intake.clock.now().getTime() + 100_000).toISOString();
  expect((await intake.act('olga.officer', file, 'service-choices', { ...DECLINED, happenedAt })).body.state).toBe('ready-for-decision');
  const accepted = { service: 'SV-16', choice: 'accepted' };
  expect((await intake.act('olga.officer', file, 'service-choices', accepted)).body).toMatchObject({ state: 'awaiting-support' });
});

test('an adult with accompanying children makes their own choice, and two signatures are needed', async () => {
  const file = await intake.given({ confirmed: WITHOUT_LAWYER, child: true, safeguards: safeguards() });
  expect((await intake.act('olga.officer', file, 'service-choices', DECLINED)).body).toMatchObject({ state: 'ready-for-decision' });
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
});

test.each([
  ['the same people go to the same place', true, [], 'NG'],
  ['a person has joined or replaced the returnee', false, [{ personRef: randomUUID() }], 'NG'],
  ['the destination changes', false, [], 'GH'],
])('after a revision in which %s, the declined service counts as covered: %s', async (_, counts, persons, country) => {
  const file = await intake.given({ confirmed: WITHOUT_LAWYER });
  await intake.act('olga.officer', file, 'service-choices', DECLINED);
  await revise(intake.acts, file.returnId, 2, { persons, country });
  await intake.outside.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
  await addReview(intake.projections, file, { version: 2, revision: 2 });
  await addRequest(intake.projections, file.returnId, 2, BASELINE_SERVICES);
  const { rows } = await intake.outside.query(
    `SELECT 'SV-16' = ANY (c.uncovered) AS wanted, s.acts -> 'declinedByPerson' AS declined FROM support_cover($1, guard_now()) c, case_snapshots(ARRAY[$1]::uuid[]) s`,
    [file.returnId],
  );
  expect(rows).toEqual([counts ? { wanted: false, declined: ['SV-16'] } : { wanted: true, declined: null }]);
  const old = { ...DECLINED, happenedAt: '2020-01-01T10:00:00Z' };
  const { body } = await intake.act('olga.officer', file, 'service-choices', old, { revision: 2 });
  expect(body).toMatchObject(counts ? { state: 'ready-for-decision' } : { errors: [{ rule: 'act-time-too-early' }] });
  expect((await intake.act('olga.officer', file, 'service-choices', { ...old, service: 'SV-15' })).status).toBe(200);
  if (counts || country !== 'NG') return;
  const again = await intake.act('olga.officer', file, 'service-choices', DECLINED, { revision: 2 });
  expect(again.body).toMatchObject({ state: 'ready-for-decision' });
});

test.each([
  [{ coercionSigns: 'yes' }, false],
  [{ canDecide: 'no' }, false],
  [{ isChild: 'yes' }, false],
  [{ returnBasis: 'forced' }, false],
  [{ isChild: 'unknown', returnBasis: 'unknown' }, true],
])('a service declined before or while the file said %j counts as covered afterwards: %s', async (facts, counts) => {
  const file = await intake.given({ confirmed: WITHOUT_LAWYER });
  const declines = async (revision: number, more = {}) =>
    (await intake.act('olga.officer', file, 'service-choices', { ...DECLINED, ...more }, { revision })).body.state;
  const reviseFacts = async (revision: number, facts = {}) => {
    await intake.clock.advance({ minutes: 1 });
    await revise(intake.acts, file.returnId, revision, { facts, at: intake.clock.now() });
    await intake.outside.query('UPDATE planned_return SET revision = $2 WHERE return_id = $1', [file.returnId, revision]);
    await addReview(intake.projections, file, { version: revision, revision });
    await addRequest(intake.projections, file.returnId, revision, BASELINE_SERVICES);
    return (await intake.outside.query('SELECT complete FROM support_cover($1, guard_now())', [file.returnId])).rows[0].complete;
  };
  await declines(1);
  expect(await reviseFacts(2, facts)).toBe(false);
  await reviseFacts(3, { isChild: 'unknown', returnBasis: 'unknown' });
  await declines(3);
  const happenedAt = intake.clock.now().toISOString();
  expect(await reviseFacts(4, { coercionSigns: 'no', canDecide: 'yes', isChild: 'no' })).toBe(counts);
  expect(await declines(4, { happenedAt })).toBe(counts ? 'ready-for-decision' : 'awaiting-support');
  expect(await declines(4)).toBe('ready-for-decision');
});

async function withAcceptanceRetracted() {
  const file = await intake.given({ confirmed: WITHOUT_LAWYER });
  await intake.act('olga.officer', file, 'service-choices', DECLINED);
  const { body } = await intake.act('olga.officer', file, 'service-choices', { service: 'SV-16', choice: 'accepted' });
  const retraction = { actId: body.actId, reason: 'wrong-case', explanation: 'It was meant for another case of the day.' };
  expect((await intake.act('olga.officer', file, 'retraction', retraction, {})).status).toBe(200);
  return file;
}

test('retracting a later acceptance does not restore the earlier refusal, which must be recorded again', async () => {
  const file = await withAcceptanceRetracted();
  expect(await intake.stateOf(file)).toBe('awaiting-support');
  const { rows } = await intake.outside.query('SELECT uncovered FROM support_cover($1, guard_now())', [file.returnId]);
  expect(rows).toEqual([{ uncovered: ['SV-16'] }]);
  expect((await intake.act('olga.officer', file, 'service-choices', DECLINED)).body).toMatchObject({ state: 'ready-for-decision' });
});

test('retracting a refusal makes the service required again', async () => {
  const file = await intake.given({ confirmed: WITHOUT_LAWYER });
  const { body } = await intake.act('olga.officer', file, 'service-choices', DECLINED);
  const retraction = { actId: body.actId, reason: 'wrong-case', explanation: 'It was meant for another case of the day.' };
  expect((await intake.act('olga.officer', file, 'retraction', retraction, {})).body).toMatchObject({ state: 'awaiting-support' });
});

test.each([
  ['an enforced return', { ownWish: false }, DECLINED],
  ['a child', { child: true }, DECLINED],
  ['the doctor, of a mother', { child: true, safeguards: safeguards(), confirmed: without('SV-05') }, { ...DECLINED, service: 'SV-05' }],
  [
    'protection, whose safeguard may be waived',
    { required: [...BASELINE_SERVICES, 'SV-18'], confirmed: BASELINE_SERVICES },
    { ...DECLINED, service: 'SV-18' },
  ],
  ['the emergency line', { confirmed: without('SV-24') }, { ...DECLINED, service: 'SV-24' }],
  ['a child’s service', { required: [...BASELINE_SERVICES, 'SV-12'], confirmed: BASELINE_SERVICES }, { ...DECLINED, service: 'SV-12' }],
  [
    'a service that a safeguard names',
    {
      required: [...BASELINE_SERVICES, 'SV-03'],
      confirmed: BASELINE_SERVICES,
      safeguards: safeguards({
        residual: { 'SG-07': { alternatives: [[['SV-03']]], standingUnasked: 'unanswered', standingDeclined: 'adverse' } },
      }),
    },
    { ...DECLINED, service: 'SV-03' },
  ],
] as const)('%s: the refusal is recorded, but the service does not count as covered', async (_, given, choice) => {
  const file = await intake.given({ confirmed: WITHOUT_LAWYER, ...given });
  const { status, body } = await intake.act('olga.officer', file, 'service-choices', choice);
  expect([status, body.state]).not.toEqual([200, 'ready-for-decision']);
  expect((await intake.act('sara.senior', file, 'decision', APPROVE)).status).toBe(409);
  expect((await intake.outside.query('SELECT complete FROM support_cover($1, guard_now())', [file.returnId])).rows).toEqual([
    { complete: false },
  ]);
});

test('only users with access to the case may record a choice, and an officer needs a signed statement', async () => {
  const file = await intake.given();
  const act = (user: Parameters<ActingIntake['act']>[0], body: object) => intake.act(user, file, 'service-choices', body);
  const { document: _, ...unsigned } = DECLINED;
  for (const body of [unsigned, { ...unsigned, document: null }])
    expect((await act('olga.officer', body)).body.errors).toMatchObject([{ pointer: '#/document', rule: 'document-required' }]);
  expect((await act('olga.officer', { ...DECLINED, whose: 'officer' })).status).toBe(422);
  expect((await act('olga.officer', { ...DECLINED, service: 'SV-99' })).status).toBe(422);
  expect((await act('mona.monitor', DECLINED)).status).toBe(403);
  expect((await act('konrad.counsellor', DECLINED)).status).toBe(404); // The counsellor is not invited to this case.
  expect((await act('oskar.officer', DECLINED)).status).toBe(404);
  expect(await intake.count('service_choice', file)).toBe(0);
});

describe('family tracing (SV-15)', () => {
  const TRACING_ACCEPTED = { service: 'SV-15', choice: 'accepted', document: 'Form 7 of the file' };
  const TRACING_DECLINED = { service: 'SV-15', choice: 'declined-after-counselling' };
  const REMOVED = { by: 'police', knownThrough: 'carrier', account: 'Put on the plane.' };
  const MISTAKE = { reason: 'wrong-case', explanation: 'It was meant for another case of the day.' };

  async function traced() {
    const { body: file } = await intake.post('olga.officer', '/api/returns', { persons: [{ ageBand: '21-29' }] });
    const path = `/api/returns/${String(file.caseRef)}`;
    const read = async () => (await intake.get('olga.officer', path)).body;
    const act = async (what: string, body: object) =>
      (await intake.post('sara.senior', `${path}/${what}`, body, { revision: (await read()).revision })).body;
    expect(await act('service-choices', TRACING_ACCEPTED)).toMatchObject({ revision: 2 });
    return { read, act, patch: (body: object) => intake.send('patch', 'olga.officer', path, body, { revision: 2 }) };
  }

  test('consent is stored even while a rule already requires tracing', async () => {
    const { body: file } = await intake.post('olga.officer', '/api/returns', { persons: [{ ageBand: '16-17' }] });
    const { rows } = await intake.outside.query('SELECT return_id FROM planned_return WHERE case_ref = $1', [file.caseRef]);
    await addRequest(intake.projections, rows[0].return_id, 1, [...BASELINE_SERVICES, 'SV-15']);
    expect((await intake.act('olga.officer', file, 'service-choices', TRACING_ACCEPTED)).body).toMatchObject({ revision: 2 });
  });

  test('after departure, a refusal is accepted without a document, but no other choice is', async () => {
    const { act, read } = await traced();
    await act('departure-outside', REMOVED);
    for (const other of [TRACING_ACCEPTED, DECLINED])
      expect((await act('service-choices', other)).type).toBe('/problems/not-before-departure');
    await act('service-choices', TRACING_DECLINED);
    expect(await read()).toMatchObject({ state: 'departed-outside', addedServices: [] });
  });

  test('a refusal ends tracing during a key store outage, and is accepted when tracing has already ended', async () => {
    const { act, read } = await traced();
    const signed = { ...TRACING_DECLINED, document: 'Form 8 of the file' };
    await intake.keys.whileUnavailable(async () => {
      expect([await act('service-choices', signed), await act('service-choices', signed)]).toMatchObject([
        { revision: 3 },
        { revision: 3 },
      ]);
    });
    expect((await read()).addedServices).toEqual([]);
  });

  test.each(['revision', 'retraction', 'removal'])(
    'a refusal of tracing leaves a refused return refused, and takes effect after a %s',
    async (how) => {
      const { act, read, patch } = await traced();
      await act('decision', { outcome: 'refuse', reasons: 'She would not be safe there at present.' });
      const { rows } = await intake.outside.query(`SELECT act_id FROM act WHERE kind = 'refuse' ORDER BY act_id DESC LIMIT 1`);
      expect(await act('service-choices', TRACING_DECLINED)).toMatchObject({ state: 'refused' });
      expect((await patch({ addedServices: ['SV-15'] })).body).toMatchObject({ state: 'refused' });
      if (how === 'revision') await patch({ facts: { destinationCountry: 'AL' } });
      if (how === 'retraction') await act('retraction', { ...MISTAKE, actId: rows[0].act_id });
      if (how === 'removal') await act('departure-outside', REMOVED);
      expect(await read()).toMatchObject({ revision: 3, addedServices: [] });
    },
  );

  test('retracting the newest consent ends tracing despite earlier ones, and a new consent restarts it', async () => {
    const { act, read } = await traced();
    await act('retraction', { ...MISTAKE, actId: (await act('service-choices', TRACING_ACCEPTED)).actId });
    expect((await read()).addedServices).toEqual([]);
    await act('service-choices', TRACING_ACCEPTED);
    expect((await read()).addedServices).toEqual(['SV-15']);
  });
});
