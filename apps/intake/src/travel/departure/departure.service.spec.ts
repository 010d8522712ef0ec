import { randomUUID } from 'node:crypto';
import {
  accountMark,
  addDays,
  ArrivalConfirmed,
  AttentionCleared,
  AttentionRaised,
  BarsChanged,
  ConcernRaised,
  dayOf,
  messageOf,
  OrganisationCalendarArranged,
  ReturnDeparted,
  ReturnInvited,
  ReturnSuspended,
  SupportLapsed,
  USUAL_CALENDAR,
} from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { SYSTEM, transactionsToken } from '@safeguard/persistence';
import type { Transactions } from '@safeguard/persistence';
import { Portions } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { ActingIntake, APPROVE, REFUSE } from '../../../test/acting-intake.js';
import {
  act,
  addConfirmation,
  addPaper,
  addPerson,
  addRequest,
  addReview,
  agreedElsewhere,
  approve,
  becomes,
  dayFromNow,
  listPersons,
  OLGA,
  revise,
} from '../../../test/case-file.js';
import type { CaseFile, Given } from '../../../test/case-file.js';
import { confirmationMessage, received } from '../../../test/running-intake.js';
import { EIGHT, safeguards } from '../../../test/standing.js';
import { BlindIndexService } from '../../registration/blind-index/blind-index.service.js';
import { BlindIndexWorker } from '../../registration/blind-index/blind-index.worker.js';
import { DueService } from '../../case/due/due.service.js';
import { ErasureService } from '../../privacy/erasure/erasure.service.js';
import { obstacleToAsking } from '../../documents/evidence-request/evidence-request.queries.js';
import { daysToObject } from '../notified/objection-window.js';
import { loadCaseSnapshots } from '../../case/state/case-snapshot.queries.js';
import { countQuarter } from '../../oversight/statistics/statistics.queries.js';
import { SupportService } from '../../case/projections/support/support.service.js';

let intake: ActingIntake;
/** Everything of this file happens on one day of travel, three weeks after approval: cases are made ready for it together. */
let travelDay: string;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(async () => {
  await becomes(intake.acts, OLGA);
  // Else the travellers of all earlier tests are derived anew whenever the clock moves.
  await intake.outside.query(`SET LOCAL session_replication_role = replica;
    UPDATE planned_return SET next_change_at = NULL WHERE return_id = ANY (ARRAY(
      SELECT return_id FROM planned_return WHERE next_change_at IS NOT NULL FOR UPDATE SKIP LOCKED))`);
  for (const { neighbour } of [intake.countryRisk, intake.partner]) {
    neighbour.answer = { stands: true, reasons: [] };
    neighbour.meanwhile = () => Promise.resolve();
  }
});

const REASONS = { reasons: 'We looked at the whole file again and it holds.' };
const NOTIFIED = { told: ['person', 'guardian', 'representative'], language: 'fr', understood: true, copyHandedOver: true };
const OUTSIDE = { by: 'police', knownThrough: 'representative', account: 'Put on a plane in the night.' };
const KINDS = ['consent', 'fitness', 'litigation', 'papers-and-plan'] as const;
const shifted = (day: string, days: number): string => dayOf(new Date(Date.parse(`${day}T00:00:00Z`) + days * 86_400_000));
const codes = (body: { obstacles?: { code: string }[] }): string[] => (body.obstacles ?? []).map(({ code }) => code);
const legs = (day: string, from = '10:00', to = '17:00') => [
  {
    ...{ from: 'VIE', fromCountry: 'AT', to: 'LOS', toCountry: 'NG' },
    ...{ departsLocal: `${day}T${from}`, departsZone: 'UTC', arrivesLocal: `${day}T${to}`, arrivesZone: 'UTC' },
    carrier: 'XX 123',
    contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
  },
];
const journey = async (...files: CaseFile[]) => {
  const planned = await intake.post('olga.officer', '/api/journeys', {
    legs: legs(travelDay),
    returns: files.map(({ caseRef }) => caseRef),
  });
  expect(planned.status).toBe(201);
  return planned.body as { journeyId: string; departsAt: string; arrivesAt: string };
};

interface Steps {
  readonly notified?: object | null;
  readonly rechecks?: readonly string[];
  /** Who is on the journey; left out: all of them. */
  readonly aboard?: number;
  readonly second?: boolean;
}

/** The last as an act, which derives the case anew; the others as its rows, since they were a quarter of all requests of this file. */
async function givenLooks(file: CaseFile, kinds: readonly string[]): Promise<void> {
  await intake.acts.query(
    `WITH looked AS (
       INSERT INTO act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, payload)
       SELECT gen_random_uuid(), $1, 'recheck', 'officer', current_setting('app.user_id'), current_setting('app.organisation'), 'account', $3, $3,
              jsonb_build_object('kind', kind, 'outcome', 'holds') FROM unnest($2::text[]) kind RETURNING act_id, payload)
     INSERT INTO recheck (recheck_id, return_id, kind, outcome, checked_at, act_id)
     SELECT gen_random_uuid(), $1, payload ->> 'kind', 'holds', $3, act_id FROM looked`,
    [file.returnId, kinds.slice(0, -1), intake.clock.now()],
  );
  for (const kind of kinds.slice(-1)) await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' });
}

/** From approval to the morning of travel; the clock ends at the hour of departure. */
async function givenTravellers(count: number, given: Given = {}, steps: Steps = {}): Promise<CaseFile[]> {
  await intake.clock.moveTo(new Date());
  travelDay = dayFromNow(22);
  const files: CaseFile[] = [];
  for (let index = 0; index < count; index += 1) files.push(await intake.given(given));
  for (const file of files) await addPerson(intake.acts, file);
  for (const file of files) {
    await intake.act('sara.senior', file, 'decision', APPROVE);
    if (steps.second === true) await intake.act('selim.senior', file, 'second-approval', REASONS);
    expect(await intake.stateOf(file)).toBe('approved');
  }
  await intake.clock.advance({ hours: 2 });
  for (const file of files) if (steps.notified !== null) await intake.act('olga.officer', file, 'notified', steps.notified ?? NOTIFIED);
  await intake.clock.moveTo(new Date(`${shifted(travelDay, -1)}T18:00:00Z`));
  if (steps.aboard !== 0) await journey(...files.slice(0, steps.aboard));
  for (const file of files) await givenLooks(file, steps.rechecks ?? KINDS);
  await intake.clock.moveTo(new Date(`${travelDay}T10:00:00Z`));
  return files;
}
const givenTraveller = async (given: Given = {}, steps: Steps = {}): Promise<CaseFile> => (await givenTravellers(1, given, steps))[0]!;
const yearsAhead = () => new Date(intake.clock.now().getTime() + 1_000 * 86_400_000).toISOString();
const JOURNEY_TOO_LONG = [{ pointer: '#/scheduledArrivalAt', rule: 'journey-length' }];
const depart = (file: CaseFile, body: object = {}) => intake.act('olga.officer', file, 'departure', body);
const windowEnd = async ({ returnId }: CaseFile) =>
  (await intake.outside.query<{ at: Date | null }>('SELECT objection_window_end($1) AS at', [returnId])).rows[0]!.at;
async function lookAgain(file: CaseFile): Promise<void> {
  for (const kind of KINDS) await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' });
}
async function heldFor(hours: number, file: CaseFile): Promise<void> {
  await intake.act('mona.monitor', file, 'stop', { reasons: 'Her uncle waits at the airport.' }, {});
  await intake.clock.advance({ hours });
  await intake.act('selim.senior', file, 'stop/end', REASONS);
  expect((await intake.act('olga.officer', file, 'reconfirmation', REASONS)).body.state).toBe('approved');
}
const family = async (kind = 'family') => {
  const partyId = randomUUID();
  await intake.acts.query(`INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', $2, now())`, [
    partyId,
    kind,
  ]);
  return partyId;
};

test('nobody leaves on a yes that an earlier version left when its guardian was removed', async () => {
  const file = await givenTraveller();
  await listPersons(intake.outside, file);
  await intake.outside.query(`SET LOCAL session_replication_role = replica;
    UPDATE return_revision SET facts = facts || '{"shareWithOriginAuthorities": "yes"}' WHERE return_id = '${file.returnId}';
    INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id)
      SELECT return_id, gen_random_uuid(), 1, 'EV-19', 'adverse', 'shown', 'court', '${dayFromNow(2)}', act_id
        FROM return_revision WHERE return_id = '${file.returnId}'`);
  expect([codes((await depart(file)).body), await intake.stateOf(file)]).toEqual([['G-02'], 'suspended']);
});

const namingAnother = (name: string) => [{ ...legs(travelDay)[0], contact: { name, organisation: 'ngo-hearth', phone: '+1 555 0101' } }];

test.each([
  ['another is named', () => ({ legs: namingAnother('Night desk') })],
  ['they are confirmed', () => ({ confirmsContacts: true })],
])('nobody leaves on a journey that names who was to meet her before another partner took over, until %s', async (_, stated) => {
  const [file, other] = (await givenTravellers(2)) as [CaseFile, CaseFile];
  await intake.clock.moveTo(new Date(`${travelDay}T08:00:00Z`));
  const former = await addConfirmation(intake.projections, file.returnId, ['SV-01']);
  await intake.outside.query(
    `UPDATE support_confirmation SET status = 'withdrawn', version = 2, ended_at = guard_now(), received_at = guard_now() WHERE confirmation_id = $1`,
    [former],
  );
  const prospect = async () => (await intake.get('olga.officer', `/api/returns/${file.caseRef}/departure`)).body;
  const { journeyId } = (await prospect()).journeys[0];
  const held = async () => {
    const { rows } = await intake.outside.query('SELECT arrival_obstacles($1, $2) AS open', [file.returnId, journeyId]);
    return [codes(await prospect()).includes('met-by-another'), rows[0].open];
  };
  expect(await held()).toEqual([true, ['met-by-another']]);
  await intake.clock.advance({ hours: 1 });
  const heldAfter = async (change: object) => {
    const { version: revision } = (await prospect()).journeys[0];
    expect((await intake.send('patch', 'olga.officer', `/api/journeys/${String(journeyId)}`, change, { revision })).status).toBe(200);
    return held();
  };
  const later = legs(travelDay, '11:00');
  for (const change of [
    { returns: [file.caseRef] },
    { reason: 'Seats are confirmed.' },
    { legs: later },
    { legs: later },
    { confirmsContacts: false },
    { legs: later, returns: [file.caseRef, other.caseRef] },
  ])
    expect(await heldAfter(change)).toEqual([true, ['met-by-another']]);
  // Legs that cannot be read may have named the same.
  const { version: revision } = (await prospect()).journeys[0];
  await intake.outside.query(`UPDATE journey SET sealed = sealed || 'x'::bytea WHERE journey_id = $1`, [journeyId]);
  await intake.send('patch', 'olga.officer', `/api/journeys/${String(journeyId)}`, { legs: namingAnother('Day desk') }, { revision });
  expect(await held()).toEqual([true, ['met-by-another']]);
  expect(await heldAfter(stated())).toEqual([false, []]);
  // Nothing was stated later than it was recorded.
  await intake.outside.query(
    `UPDATE journey SET contacts_since = recorded_at, recorded_at = recorded_at - interval '2 hours' WHERE journey_id = $1`,
    [journeyId],
  );
  expect(await held()).toEqual([true, ['met-by-another']]);
});

describe('a rebooked journey', () => {
  const prospect = async ({ caseRef }: CaseFile, user: DemoUserName = 'olga.officer') =>
    (await intake.get(user, `/api/returns/${caseRef}/departure`)).body;
  const onFile = ({ returnId }: CaseFile, change: string, since = 1) =>
    intake.outside.query(`UPDATE return_revision SET ${change} WHERE return_id = $1 AND revision >= $2`, [returnId, since]);
  const aMinuteLater = () => intake.clock.moveTo(new Date(intake.clock.now().getTime() + 60_000));
  async function inTheMorning(): Promise<CaseFile> {
    const file = await givenTraveller();
    await intake.clock.moveTo(new Date(`${travelDay}T08:00:00Z`));
    return file;
  }
  async function rebook(file: CaseFile, toRegion?: string, end: object = { toRegion: 'NG-LA' }): Promise<void> {
    const flight = { ...legs(travelDay, '10:00', '14:00')[0], to: 'Airport', toRegion };
    const bus = { ...legs(travelDay, '15:00')[0], from: 'Airport', fromCountry: 'NG', ...end };
    await aMinuteLater();
    await write(file, 'patch', { legs: [flight, bus] });
  }
  async function write(file: CaseFile, method: 'patch' | 'delete', body: object): Promise<void> {
    const { journeyId, version: revision } = (await prospect(file)).journeys[0];
    expect((await intake.send(method, 'olga.officer', `/api/journeys/${String(journeyId)}`, body, { revision })).status).toBe(200);
    await aMinuteLater();
  }
  const cancel = (file: CaseFile) => write(file, 'delete', {});
  const leaveOnly = (file: CaseFile, { caseRef }: CaseFile) => write(file, 'patch', { returns: [caseRef] });
  /** By the service, and by the guard. */
  async function heldBy(file: CaseFile, code: string, ofGuard = code): Promise<boolean[]> {
    const told = await prospect(file);
    const { rows } = await intake.outside.query(
      'SELECT $3 = ANY (journey_obstacles($1, $2, guard_now()) || arrival_obstacles($1, $2)) AS held',
      [file.returnId, told.journeys[0].journeyId, ofGuard],
    );
    return [codes(told).includes(code), rows[0].held];
  }

  test('stops in a place of risk only by a travel plan that knew of both', async () => {
    const file = await inTheMorning();
    // `addPaper` carries no places on.
    const filed = async (kind: string) => {
      await onFile(file, `excluded_places = '{}'`);
      const revision = await addPaper(intake, file, kind);
      await onFile(file, `excluded_places = '{NG-ED,NG-DE}'`);
      return revision;
    };
    const planAnew = () => filed('EV-22');
    const held = () => heldBy(file, 'stop-at-risk');
    const heldVia = (region?: string) => rebook(file, region).then(held);
    await planAnew();
    expect(await heldVia('NG-FC')).toEqual([false, false]);
    expect(await heldVia('NG-ED')).toEqual([true, true]);
    expect(codes(await prospect(file, 'mona.monitor')).filter((code) => /^(stop|way)-/.test(code))).toEqual(['stop-at-risk']);
    await planAnew();
    expect(await heldVia('NG-ED')).toEqual([false, false]);
    expect(await heldVia('NG-DE')).toEqual([true, true]);

    expect(await heldVia()).toEqual([true, true]);
    await planAnew();
    expect(await held()).toEqual([false, false]);
    expect(await heldVia()).toEqual([true, true]);

    await rebook(file, 'NG-FC');
    await planAnew();
    await onFile(file, `excluded_places = '{NG-FC}'`, await filed('EV-17'));
    expect(await held()).toEqual([true, true]);
    await onFile(file, `destination_region = 'NG-FC'`);
    expect(await held()).toEqual([false, false]);
  });

  test('nor by the old travel plan once more, and whoever files it is told', async () => {
    const file = await inTheMorning();
    const dated = { validFrom: addDays(travelDay, -1), validUntil: addDays(travelDay, 30) };
    const evidence = [{ kind: 'EV-22', outcome: 'favourable', basis: 'shown', issuerRole: 'officer', ...dated }];
    const filed = async () => (await intake.send('post', 'olga.officer', `/api/returns/${file.caseRef}/evidence`, { evidence })).body;
    await onFile(file, `excluded_places = '{NG-ED}'`);
    expect(await filed()).toMatchObject({ changed: true });
    await rebook(file, 'NG-FC');
    expect(await filed()).toMatchObject({ changed: false });
    await rebook(file, 'NG-ED');
    expect(await filed()).toMatchObject({ errors: [{ rule: 'on-file' }] });
  });

  test('nor does it end in one, where no region was reviewed', async () => {
    const file = await inTheMorning();
    const planAnew = async () => {
      await onFile(file, `excluded_places = '{}'`);
      await addPaper(intake, file, 'EV-22');
      await onFile(file, `excluded_places = '{NG-ED}'`);
    };
    const heldTo = (toRegion?: string) => rebook(file, 'NG-FC', { toRegion }).then(() => heldBy(file, 'stop-at-risk'));
    // A plan for passing through is none for staying.
    await rebook(file, 'NG-ED');
    await planAnew();
    expect(await heldTo('NG-LA')).toEqual([false, false]);
    expect(await heldTo()).toEqual([true, true]);
    expect(await heldTo('NG-ED')).toEqual([true, true]);
    await planAnew();
    expect(await heldTo('NG-ED')).toEqual([false, false]);
  });

  test.each([
    ['was cancelled', cancel, 'NG-FC', 'NG-ED'],
    ['she was taken off', leaveOnly, 'NG-ED', 'NG-LA'],
  ])('nor by a travel plan filed after such a booking, which %s', async (_, giveUp, via, toRegion) => {
    const [file, other] = (await givenTravellers(2)) as [CaseFile, CaseFile];
    await intake.clock.moveTo(new Date(`${travelDay}T08:00:00Z`));
    await rebook(file, via, { toRegion });
    await giveUp(file, other);
    await addPaper(intake, file, 'EV-22');
    await onFile(file, `excluded_places = '{NG-ED}'`);
    await aMinuteLater();
    await journey(file);
    await rebook(file, via, { toRegion });
    expect(await heldBy(file, 'stop-at-risk')).toEqual([true, true]);
  });

  test('nor by a travel plan that does not count for her', async () => {
    const file = await inTheMorning();
    await rebook(file, 'NG-ED');
    const revision = await addPaper(intake, file, 'EV-22');
    await addPaper(intake, file, 'EV-17');
    await addPerson(intake.acts, file);
    await onFile(file, `excluded_places = '{NG-ED}', destination_region = 'NG-LA', facts = facts || '{"transitCountries": ["TR"]}'`);
    const naming = (role: string) =>
      `evidence SET persons = ARRAY(SELECT person_ref FROM person WHERE return_id = $1 AND role = '${role}')`;
    const harmless = [naming('principal'), `evidence SET basis = 'stated'`];
    const lifting = [];
    for (const change of [
      ...harmless,
      naming('accompanying'),
      'evidence SET valid_from = valid_from - 9, valid_until = valid_from - 1',
      'evidence SET valid_from = valid_from - 9, valid_until = (SELECT max(window_latest) - 1 FROM return_revision WHERE return_id = $1)',
      'evidence SET valid_from = valid_from + 1',
      'return_revision SET window_earliest = window_earliest - 1, window_latest = window_latest - 1',
      `return_revision SET destination_country = 'GH', destination_region = NULL`,
      `return_revision SET destination_region = 'NG-FC'`,
      `return_revision SET facts = facts - 'transitCountries'`,
    ]) {
      await intake.outside.query('BEGIN');
      await intake.outside.query(`UPDATE ${change} WHERE return_id = $1 AND revision = $2`, [file.returnId, revision]);
      if ((await intake.outside.query('SELECT FROM unplanned_stops($1)', [file.returnId])).rowCount === 0) lifting.push(change);
      await intake.outside.query('ROLLBACK');
    }
    expect(lifting).toEqual(harmless);
  });

  test.each<[string, (file: CaseFile) => Promise<number>]>([
    ['is fit on conditions', (file) => onFile(file, `persons = '[{"travelFitness": "fit-with-conditions"}]'`).then(() => 1)],
    ['needed a specialist’s opinion', (file) => addPaper(intake, file, 'EV-35')],
  ])('asks again about the fitness of somebody who %s', async (_, given) => {
    const file = await inTheMorning();
    await rebook(file);
    await intake.act('olga.officer', file, 'rechecks', { kind: 'papers-and-plan', outcome: 'holds' });
    expect(await heldBy(file, 'fitness', 'G-11')).toEqual([false, false]);
    const revision = await given(file);
    expect(await heldBy(file, 'fitness', 'G-11')).toEqual([true, true]);
    await intake.act('olga.officer', file, 'rechecks', { kind: 'fitness', outcome: 'holds' }, { revision });
    expect(await heldBy(file, 'fitness', 'G-11')).toEqual([false, false]);
  });

  test('asks again for her plan and her fitness when her sister is taken off', async () => {
    const [file] = (await givenTravellers(2)) as [CaseFile];
    await intake.clock.moveTo(new Date(`${travelDay}T08:00:00Z`));
    await rebook(file);
    await addPaper(intake, file, 'EV-22');
    const revision = await addPaper(intake, file, 'EV-35');
    await onFile(file, `excluded_places = '{NG-ED}'`);
    const look = (kind: string) => intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' }, { revision });
    const held = async () => {
      await aMinuteLater();
      await look('papers-and-plan');
      return [...(await heldBy(file, 'stop-at-risk')), ...(await heldBy(file, 'fitness', 'G-11'))];
    };
    await look('fitness');
    expect(await held()).toEqual([false, false, false, false]);
    await leaveOnly(file, file);
    expect(await held()).toEqual([true, true, true, true]);
  });

  test('takes no yes of somebody who looked at the former one, and every no', async () => {
    const file = await inTheMorning();
    const { journeyId } = (await prospect(file)).journeys[0];
    const look = (outcome: string, ...versions: number[]) => {
      const readJourneys = versions.map((version) => `${String(journeyId)}:${String(version)}`);
      return intake.act('olga.officer', file, 'rechecks', { kind: 'papers-and-plan', outcome, readJourneys });
    };
    await rebook(file);
    expect((await look('holds', 1)).body).toMatchObject({ status: 412, type: '/problems/version-changed' });
    expect((await look('holds')).status).toBe(412);
    expect((await look('holds', 2)).status).toBe(200);
    expect((await look('holds', 1, 2)).status).toBe(412);
    await cancel(file);
    expect((await look('holds', 2)).status).toBe(412);
    expect((await look('fails', 1)).body.state).toBe('suspended');
  });
});

describe('a revision abroad, when the papers have ended', () => {
  const worker = () => intake.app.get<Transactions>(transactionsToken('worker'));
  const read = async ({ caseRef }: CaseFile, part = '') => (await intake.get('sara.senior', `/api/returns/${caseRef}${part}`)).body;
  const turnBack = (file: CaseFile) => intake.act('olga.officer', file, 'turned-back', REASONS, {});
  async function departed(given: Given = {}): Promise<CaseFile> {
    const file = await givenTraveller(given);
    expect((await depart(file)).body.state).toBe('departed');
    return file;
  }
  async function revised(file: CaseFile, revision = 2, facts: object = {}, standing: 'unanswered' | 'adverse' = 'unanswered') {
    await revise(intake.acts, file.returnId, revision, { facts, at: intake.clock.now() });
    await intake.outside.query('UPDATE planned_return SET revision = $2 WHERE return_id = $1', [file.returnId, revision]);
    const found = safeguards({ open: ['SG-20', 'SG-23', 'SG-31'].map((code) => ({ code, standing })) });
    await addReview(intake.projections, file, { version: revision, revision, level: 'high', child: true, safeguards: found });
    await addRequest(intake.projections, file.returnId, revision, [...EIGHT, 'SV-09']);
  }

  test('leaves him an adult who can be taken out of the family, unless something is said of an age', async () => {
    const partyId = await family();
    const his = await departed({ partyId });
    const hers = await intake.given({ partyId });
    const untie = () => intake.act('sara.senior', hers, 'family/removal', { remove: his.caseRef, ...REASONS });
    for (const [index, facts] of [{ isChild: 'yes' }, { dependentChildren: 'yes' }].entries()) {
      await revised(his, 2 + index, facts);
      expect((await untie()).body.errors).toMatchObject([{ pointer: '#/remove' }]);
    }
    await revised(his, 4);
    expect((await read(hers)).party.adults).toMatchObject([{ caseRef: his.caseRef }]);
    expect((await untie()).status).toBe(200);
  });

  test('changes neither the letter, nor what she declined, nor the figures, until she is back', async () => {
    const file = await departed();
    await intake.acts.query(
      `INSERT INTO service_choice (service_choice_id, return_id, revision, service, choice, chosen_at, act_id)
       VALUES (gen_random_uuid(), $1, 1, 'SV-09', 'declined-after-counselling', now(), $2)`,
      [file.returnId, await act(intake.acts, file.returnId, 'choose-service')],
    );
    const ever = { name: 'ever', from: new Date(0), before: new Date('2100-01-01') };
    const told = async () => {
      const { approval, support } = await read(file);
      const { objectionWorkingDays, timeToObject } = await read(file, '/letter?purpose=safeguard-review');
      const bars = (await worker().run(SYSTEM, (tx) => countQuarter(tx, ever))).safeguards['SG-20'] ?? 0;
      return { clearedOn: approval.clearedReviewId, uncovered: support.uncovered, objectionWorkingDays, timeToObject, bars };
    };
    const before = { ...(await told()), clearedOn: (await read(file)).review.reviewId };
    await revised(file);
    expect(await told()).toEqual(before);
    expect((await read(file)).review.overallLevel).toBe('high');
    await revised(file, 3, {}, 'adverse');
    expect((await told()).uncovered).toEqual(['SV-09']);
    await revised(file, 4);
    await turnBack(file);
    expect(await told()).toMatchObject({ clearedOn: null, uncovered: ['SV-09'], objectionWorkingDays: 10, bars: before.bars + 1 });
    expect((await intake.outside.query('SELECT WHERE is_reviewed_as_adult($1)', [file.returnId])).rowCount).toBe(0);
  });

  test('keeps nothing of a paper that is taken back', async () => {
    const file = await departed();
    await revised(file);
    const doubted = async (): Promise<unknown> => {
      const departure = (await worker().run(SYSTEM, (tx) => loadCaseSnapshots(tx, [file.returnId])))[0]?.departure;
      return [departure?.ages?.concernsChild, departure?.clearedOn?.isConsentDisputed];
    };
    expect(await doubted()).toEqual([false, false]);
    await intake.outside.query(
      `WITH papers AS (
         INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id)
         SELECT $1, gen_random_uuid(), 1, kind, 'favourable', 'shown', 'authority', current_date, $2 FROM unnest('{EV-12,EV-28}'::text[]) kind
         RETURNING evidence_id)
       INSERT INTO evidence_retraction (return_id, evidence_id, revision, act_id) SELECT $1, evidence_id, 2, $2 FROM papers`,
      [file.returnId, await act(intake.acts, file.returnId, 'retract-evidence')],
    );
    expect(await doubted()).toEqual([true, true]);
  });

  test('lets child protection there be asked, unless something is found about asylum or she is back', async () => {
    const file = await departed();
    const facts = { asylumStatus: 'none' };
    await intake.outside.query(`BEGIN; SET LOCAL session_replication_role = replica;
      UPDATE return_revision SET facts = facts || '${JSON.stringify(facts)}' WHERE return_id = '${file.returnId}'; COMMIT`);
    const asked = { returnId: file.returnId, issuerRole: 'child-protection-authority', kinds: ['EV-20'] } as const;
    const query = async (sql: string, values: unknown[]) => (await intake.acts.query(sql, values)).rows;
    const obstacle = () => obstacleToAsking({ query } as never, asked, []);
    await revised(file, 2, facts, 'adverse');
    expect(await obstacle()).toBe('SG-20');
    await revised(file, 3, { asylumStatus: 'refused-final' });
    expect(await obstacle()).toBe('SG-20');
    await revised(file, 4, facts);
    expect(await obstacle()).toBe('CN-03'); // all that is missing
    await turnBack(file);
    expect(await obstacle()).toBe('SG-20');
  });
});

describe('a condition that the authority has to meet', () => {
  const MEDICINE = 'medicine-for-30-days';
  /** Of a second partner, which does not lead. */
  async function promised(file: CaseFile, said: object, confirmationId: string = randomUUID(), version = 1) {
    const fields = { confirmationId, version, lead: false, services: ['SV-07' as const], validUntil: yearsAhead(), ...said };
    const message = confirmationMessage(file.caseRef, [shifted(travelDay, -7), shifted(travelDay, 18)], fields);
    await intake.partner.say(message);
    await heard(file, confirmationId, version);
    return message;
  }
  const heard = (file: CaseFile, id: string, version: number) =>
    until(
      async () => (await intake.count('support_confirmation', file, `confirmation_id = '${id}' AND version = ${String(version)}`)) === 1,
    );
  const look = (file: CaseFile, kind: string, outcome = 'holds') => intake.act('olga.officer', file, 'rechecks', { kind, outcome });

  test('is a last look for as long as its promise stands, whatever an earlier version says of it', async () => {
    const file = await givenTraveller();
    const { confirmationId } = await promised(file, { authorityConditions: [MEDICINE] });
    await promised(file, {}, confirmationId, 2);
    const escort = await promised(file, { authorityConditions: ['escort-to-arrival-point', MEDICINE] });
    expect(codes((await depart(file)).body)).toEqual([MEDICINE, 'escort-to-arrival-point']);
    await look(file, 'escort-to-arrival-point', 'fails');
    const reconfirm = async () => (await intake.act('omar.officer', file, 'reconfirmation', REASONS)).body;
    expect(codes(await reconfirm())).toEqual(['look-failed']);
    const { supportRequestId, caseRef, partnerId, services } = escort;
    const ended = { confirmationId: escort.confirmationId, version: 2, supportRequestId, caseRef, partnerId, services };
    await intake.partner.say(messageOf(SupportLapsed, { ...ended, at: intake.clock.now().toISOString() }));
    await heard(file, escort.confirmationId, 2);
    await reconfirm();
    await lookAgain(file);
    expect(codes((await depart(file)).body)).toEqual([MEDICINE]);
    await look(file, MEDICINE);
    expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('an escort is looked at again for a changed journey, and the medicine is not', async () => {
    const file = await givenTraveller();
    const escort = 'escort-to-arrival-point';
    await promised(file, { authorityConditions: [escort, MEDICINE] });
    for (const kind of [escort, MEDICINE]) await look(file, kind);
    const { rows } = await intake.outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [file.returnId]);
    const journeyId = rows[0].journey_id as string;
    const rebooked = { legs: legs(travelDay, '11:00'), returns: [file.caseRef], reason: 'The flight was rebooked.' };
    expect((await intake.send('patch', 'olga.officer', `/api/journeys/${journeyId}`, rebooked, { revision: 1 })).status).toBe(200);
    await intake.clock.advance({ hours: 1 });
    await look(file, 'papers-and-plan');
    const guarded = await intake.outside.query('SELECT journey_obstacles($1, $2, guard_now()) AS open', [file.returnId, journeyId]);
    expect([codes((await depart(file)).body), guarded.rows[0].open]).toEqual([[escort], ['G-11']]);
    await look(file, escort);
    expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('holds the family too, of whom the partner service is told what was heard; one that is not met suspends', async () => {
    const [child, mother] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    await promised(mother, { authorityConditions: [MEDICINE] });
    expect((await depart(child)).body.obstacles).toEqual([{ code: mother.caseRef, guard: 'G-14' }]);
    await look(mother, MEDICINE);
    expect((await depart(child)).body).toMatchObject({ state: 'departed' });
    expect(intake.partner.neighbour.questions.at(-1)).toMatchObject({
      heardConditions: expect.arrayContaining([
        { caseRef: child.caseRef, conditions: [] },
        { caseRef: mother.caseRef, conditions: [MEDICINE] },
      ]),
    });
    expect((await look(mother, MEDICINE, 'fails')).body).toMatchObject({ state: 'suspended' });
  });
});

describe('a departure is refused, and says why', () => {
  test.each([
    ['G-11: a re-check is missing', {}, { rechecks: ['consent', 'fitness', 'litigation'] }, ['papers-and-plan']],
    ['G-12: nobody was told', {}, { notified: null }, ['not-told']],
    ['G-12: told, but not understood', {}, { notified: { ...NOTIFIED, understood: false } }, ['not-told']],
    [
      'G-12: the guardian of a child was not told',
      { child: true },
      { second: true, notified: { ...NOTIFIED, told: ['person'] } },
      ['not-told'],
    ],
    ['T-10: no journey is on record', {}, { aboard: 0 }, ['no-journey']],
  ] as const)('%s', async (_, given, steps, expected) => {
    const file = await givenTraveller(given, steps);
    const { status, body } = await depart(file);
    expect([status, body.type, codes(body)]).toEqual([409, '/problems/not-cleared', [...expected]]);
    expect(await intake.count('departure', file)).toBe(0);
  });

  test('G-12: who was last told of a refusal is told anew, also when the refusal is taken back', async () => {
    const file = await givenTraveller();
    expect(await windowEnd(file)).not.toBeNull();
    expect((await intake.act('sara.senior', file, 'decision', REFUSE)).body.state).toBe('refused');
    await intake.act('olga.officer', file, 'notified', NOTIFIED);
    const { rows } = await intake.outside.query(`SELECT act_id FROM decision WHERE return_id = $1 AND outcome = 'refuse'`, [file.returnId]);
    await intake.act('sara.senior', file, 'retraction', { actId: rows[0].act_id, reason: 'wrong-case', explanation: REASONS.reasons });
    await intake.act('olga.officer', file, 'decision', APPROVE);
    expect((await intake.act('sara.senior', file, 'second-approval', REASONS)).body.state).toBe('approved');
    await lookAgain(file);
    expect([codes((await depart(file)).body), await windowEnd(file)]).toEqual([['not-told'], null]);
  });

  test('G-12: who was told only that the return is on hold is told anew; a telling from before the hold counts, whenever recorded', async () => {
    const [late, early] = (await givenTravellers(2, {}, { notified: null })) as [CaseFile, CaseFile];
    const beforeTheHold = { ...NOTIFIED, happenedAt: new Date(intake.clock.now().getTime() - 60_000).toISOString() };
    for (const [file, told] of [
      [late, NOTIFIED],
      [early, beforeTheHold],
    ] as const) {
      await intake.act('mona.monitor', file, 'stop', { reasons: 'Her uncle waits at the airport.' }, {});
      await intake.clock.advance({ minutes: 1 });
      const { lastDayToObject } = (await intake.act('olga.officer', file, 'notified', told)).body;
      expect(lastDayToObject).toEqual(file === late ? null : expect.any(String));
      await intake.clock.advance({ minutes: 1 });
      await intake.act('selim.senior', file, 'stop/end', REASONS);
      await intake.act('olga.officer', file, 'reconfirmation', REASONS);
      await lookAgain(file);
    }
    expect([codes((await depart(late)).body), await windowEnd(late)]).toEqual([['not-told'], null]);
    await intake.act('olga.officer', late, 'notified', NOTIFIED);
    for (const file of [late, early])
      expect([codes((await depart(file)).body), await windowEnd(file)]).toEqual([['T-08'], expect.any(Date)]);
  });

  test('G-12: a hold that takes more than a day of the time to object, or its end, starts it anew', async () => {
    const files = (await givenTravellers(4, {}, { notified: null })) as [CaseFile, CaseFile, CaseFile, CaseFile];
    const [briefly, forLong, atTheEnd, inHerLawyersTime] = files;
    await intake.clock.moveTo(new Date(`${shifted(travelDay, -15)}T12:00:00Z`));
    for (const file of files) await intake.act('olga.officer', file, 'notified', NOTIFIED);
    const end = (await windowEnd(briefly))!;
    await heldFor(23, briefly);
    await heldFor(25, forLong);
    await intake.clock.moveTo(new Date(end.getTime() - 3_600_000));
    await heldFor(2, atTheEnd);
    await intake.act('olga.officer', inHerLawyersTime, 'notified', { ...NOTIFIED, told: ['representative'] });
    await heldFor(25, inHerLawyersTime);
    // She has had her time.
    await heldFor(25, briefly);
    expect(await Promise.all(files.map(windowEnd))).toEqual([end, null, null, null]);
    expect(codes((await depart(forLong)).body)).toContain('not-told');
    await intake.act('olga.officer', forLong, 'notified', NOTIFIED);
    expect((await windowEnd(forLong))!.getTime()).toBeGreaterThan(end.getTime());
  });

  test('G-12: a lawyer in the place of the one who was told is told too; a colleague beside her is not waited for', async () => {
    const file = await givenTraveller({}, { notified: null });
    const lawyer = (name: string) => ({ userId: `https://id.example|${name}`, role: 'representative' });
    await intake.act('olga.officer', file, 'access', lawyer('first'), {});
    await intake.act('olga.officer', file, 'notified', NOTIFIED);
    await intake.act('olga.officer', file, 'access', lawyer('second'), {});
    expect(await windowEnd(file)).not.toBeNull();
    await intake.act('sara.senior', file, 'access/end', lawyer('first'), {});
    expect([codes((await depart(file)).body), await windowEnd(file)]).toEqual([['not-told'], null]);
    await intake.act('olga.officer', file, 'access', lawyer('first'), {});
    expect(await windowEnd(file)).toBeNull();
    await intake.act('olga.officer', file, 'notified', { ...NOTIFIED, told: ['representative'] });
    expect([codes((await depart(file)).body), await windowEnd(file)]).toEqual([['T-08'], expect.any(Date)]);
  });

  test('G-11: the last looks are made anew after a halt, and that at the plan when another journey is called off', async () => {
    const file = await givenTraveller();
    const open = async () => [
      codes((await depart(file)).body),
      (await intake.outside.query('SELECT recheck_obstacles($1, guard_now()) AS open', [file.returnId])).rows[0].open,
    ];
    await heldFor(0, file);
    expect(await open()).toEqual([KINDS, ['G-11']]);
    const other = await intake.post('olga.officer', '/api/journeys', { legs: legs(travelDay, '11:00'), returns: [file.caseRef] });
    await lookAgain(file);
    await intake.send(
      'delete',
      'olga.officer',
      `/api/journeys/${String(other.body.journeyId)}`,
      { reason: 'No seat was left.' },
      { revision: 1 },
    );
    expect(await open()).toEqual([['papers-and-plan'], ['G-11']]);
    await lookAgain(file);
    expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('G-12: who was told while the approval waited for the review of an addition is told anew: its letter is that of a hold', async () => {
    await intake.clock.moveTo(new Date());
    const file = await intake.given();
    await intake.act('sara.senior', file, 'decision', APPROVE);
    await revise(intake.acts, file.returnId, 2, { additive: true });
    await intake.acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    const tell = async () => {
      await intake.clock.advance({ minutes: 1 });
      return (await intake.act('olga.officer', file, 'notified', NOTIFIED, { revision: 2 })).body;
    };
    expect(await tell()).toMatchObject({ state: 'under-review', lastDayToObject: null });
    await intake.clock.advance({ minutes: 1 });
    await addReview(intake.projections, file, { revision: 2, version: 2 });
    await addRequest(intake.projections, file.returnId, 2, EIGHT);
    expect((await intake.outside.query('SELECT objection_window_end($1) AS at', [file.returnId])).rows).toEqual([{ at: null }]);
    expect(await tell()).toMatchObject({ state: 'approved', lastDayToObject: expect.any(String) });
  });

  test('nobody leaves while a name from before an upgrade has yet to be compared: it may be hers, on a file that was refused', async () => {
    const file = await givenTraveller();
    const { body } = await intake.post('olga.officer', '/api/returns', { persons: [{ identity: { names: [{ full: 'Not Yet' }] } }] });
    await intake.app.get(BlindIndexWorker).onModuleDestroy();
    await intake.outside.query('INSERT INTO person_to_index VALUES ($1)', [body.persons[0].personRef]);
    expect((await depart(file)).body).toMatchObject({ status: 503, type: '/problems/standing-unknown' });
    await intake.app.get(BlindIndexService).catchUp();
    expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('an enforced return has no consent to re-confirm, and needs the other three', async () => {
    const file = await givenTraveller({ ownWish: false }, { rechecks: ['fitness', 'litigation'] });
    expect(codes((await depart(file)).body)).toEqual(['papers-and-plan']);
    await intake.act('olga.officer', file, 'rechecks', { kind: 'papers-and-plan', outcome: 'holds' });
    expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('G-10: with no live answer, or a no; G-07: beside an objection lodged in between', async () => {
    const file = await givenTraveller();
    intake.partner.neighbour.answer = 'fails';
    expect((await depart(file)).body).toMatchObject({ type: '/problems/standing-unknown', services: ['reintegration-partner'] });
    intake.partner.neighbour.answer = { stands: false, reasons: ['lapsed'] };
    expect(codes((await depart(file)).body)).toEqual(['G-10']);
    // The hour of arrival is asked about at the departure, and not at the decision.
    const asked = intake.partner.neighbour.questions as { caseRef: string; departing?: boolean }[];
    expect(asked.filter(({ caseRef }) => caseRef === file.caseRef).map(({ departing }) => departing)).toEqual([false, true, true]);
    intake.partner.neighbour.answer = { stands: true, reasons: [] };
    intake.partner.neighbour.meanwhile = async () => {
      intake.partner.neighbour.meanwhile = () => Promise.resolve();
      await intake.act('mona.monitor', file, 'objections', { grounds: 'Something came up on the way to the airport.' }, {});
    };
    expect(codes((await depart(file)).body)).toEqual(expect.arrayContaining(['not-approved', 'G-07']));
    expect(await intake.stateOf(file)).toBe('suspended');
  });

  test('stale revision 412, wrong hour, future, other authority, monitor', async () => {
    const file = await givenTraveller();
    expect((await intake.act('olga.officer', file, 'departure', {}, { revision: 3 })).status).toBe(412);
    const before = new Date(`${shifted(travelDay, -1)}T17:00:00Z`).toISOString();
    expect(codes((await depart(file, { happenedAt: before })).body)).toEqual(
      expect.arrayContaining(['not-the-journey-planned', 'consent']),
    );
    const tomorrow = new Date(`${shifted(travelDay, 1)}T10:00:00Z`).toISOString();
    expect(codes((await depart(file, { happenedAt: tomorrow })).body)).toEqual(expect.arrayContaining(['in-the-future']));
    expect((await intake.act('oskar.officer', file, 'departure', {})).status).toBe(404);
    expect((await intake.act('mona.monitor', file, 'departure', {})).status).toBe(403);
    expect((await depart(file)).status).toBe(200);
    expect((await depart(file)).body).toMatchObject({ type: '/problems/already-departed' });
  });

  test('T-16, T-02: an approval and a review that grew old carry nobody', async () => {
    const file = await givenTraveller();
    await intake.clock.advance({ days: 12 });
    const { body } = await depart(file);
    expect(codes(body)).toEqual(expect.arrayContaining(['not-approved', 'G-02', 'T-16']));
  });

  test('T-16: an approval that ends before the flight leaves carries nobody who is recorded early', async () => {
    const file = await givenTraveller();
    await intake.clock.moveTo(new Date(`${travelDay}T02:00:00Z`));
    const endsAt = async (hour: string) => {
      const aged = `UPDATE approval SET granted_at = $2::timestamptz - interval '30 days' WHERE return_id = $1`;
      await intake.outside.query(aged, [file.returnId, `${travelDay}T${hour}:00Z`]);
      const guard = 'SELECT arrival_obstacles($1, journey_id) AS open FROM journey_return WHERE return_id = $1';
      return [(await intake.outside.query(guard, [file.returnId])).rows[0].open, codes((await depart(file)).body)];
    };
    expect(await endsAt('09:00')).toEqual([['G-13'], ['T-16']]);
    expect(await endsAt('10:01')).toEqual([[], []]);
  });

  test('G-11: the latest answer counts; a consent that is taken back suspends at once and tells the counsellor (AL-15)', async () => {
    const file = await givenTraveller();
    const failed = await intake.act('olga.officer', file, 'rechecks', {
      kind: 'consent',
      outcome: 'fails',
      whose: 'person',
      channel: 'in-person',
    });
    expect(failed.body).toMatchObject({ state: 'suspended', reasons: expect.arrayContaining(['G-11', 'SG-23']) });
    expect(await intake.alert('AL-15', file)).toMatchObject({ reasons: ['SG-23'] });
    const { revision } = failed.body;
    const leave = () => intake.act('olga.officer', file, 'departure', {}, { revision });
    expect(codes((await leave()).body)).toEqual(expect.arrayContaining(['not-approved', 'consent']));
    const { rows } = await intake.outside.query(
      `SELECT facts ->> 'consentStatus' AS said FROM return_revision WHERE return_id = $1 AND revision = 2`,
      [file.returnId],
    );
    expect([revision, rows]).toEqual([2, [{ said: 'withdrawn' }]]);
    // A "yes" that somebody notes two hours later brings nothing back: neither by itself nor with a re-confirmation.
    await addReview(intake.projections, file, { revision, version: 2 });
    await addRequest(intake.projections, file.returnId, revision, EIGHT);
    expect(codes((await intake.act('omar.officer', file, 'reconfirmation', REASONS, { revision })).body)).toContain('SG-23');
    await intake.clock.advance({ hours: 2 });
    await intake.act('olga.officer', file, 'rechecks', { kind: 'consent', outcome: 'holds', whose: 'person' }, { revision });
    expect(codes((await leave()).body)).toContain('not-approved');
  });

  test('SG-23: who travels along takes the consent back as well, on the day of travel too', async () => {
    const file = await givenTraveller();
    const companion = await addPerson(intake.acts, file);
    const said = { personRef: companion, code: 'CN-01', given: false, whose: 'person' };
    const back = await intake.act('olga.officer', file, 'consents', said, {});
    expect(back.body).toMatchObject({ state: 'suspended' });
    expect(await intake.alert('AL-15', file)).toMatchObject({ reasons: ['SG-23'] });
    const { revision } = back.body;
    expect(codes((await intake.act('olga.officer', file, 'departure', {}, { revision })).body)).toEqual(
      expect.arrayContaining(['not-approved', 'consent']),
    );
  });

  test('G-11: what was found at one person is answered at that person, not by a word about everybody', async () => {
    const file = await givenTraveller();
    const { rows } = await intake.outside.query<{ personRef: string }>(
      'SELECT person_ref AS "personRef" FROM person WHERE return_id = $1',
      [file.returnId],
    );
    const papers = (outcome: string, of: object = rows[0]!) =>
      intake.act('olga.officer', file, 'rechecks', { kind: 'papers-and-plan', outcome, ...of });
    await papers('fails');
    await papers('holds', {});
    expect(codes((await intake.act('omar.officer', file, 'reconfirmation', REASONS)).body)).toEqual(['look-failed']);
    expect(codes((await depart(file)).body)).toContain('papers-and-plan');
    await papers('holds');
    await intake.act('omar.officer', file, 'reconfirmation', REASONS);
    await lookAgain(file);
    expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('G-11: nothing is approved against a look that failed, which is made again however far off the journey is', async () => {
    await intake.clock.moveTo(new Date());
    const [file, undecided] = [await intake.given(), await intake.given()];
    await intake.act('sara.senior', file, 'decision', APPROVE);
    const unfit = { kind: 'fitness', outcome: 'fails' };
    await intake.act('olga.officer', file, 'rechecks', unfit);
    expect((await intake.act('olga.officer', undecided, 'rechecks', unfit)).body).toMatchObject({ state: 'blocked' });
    for (const each of [file, undecided])
      expect(codes((await intake.act('sara.senior', each, 'decision', APPROVE)).body)).toEqual(['look-failed']);
    await expect(approve(intake.acts, undecided)).rejects.toThrow(/not cleared: G-11, look-failed/);
    const read = async (path = '') => (await intake.get('olga.officer', `/api/returns/${file.caseRef}${path}`)).body;
    expect((await read()).turn).toMatchObject({ about: 'look-failed', whose: 'officer' });
    expect((await read('/departure')).lastLooks).toMatchObject([unfit]);

    await intake.clock.advance({ minutes: 1 });
    const revision = await addPaper(intake, file, 'EV-17');
    const reconfirm = async () => (await intake.act('omar.officer', file, 'reconfirmation', REASONS, { revision })).body;
    expect(codes(await reconfirm())).toEqual(['look-failed']);
    const { actId } = (await intake.act('olga.officer', file, 'rechecks', { ...unfit, outcome: 'holds' }, { revision })).body;
    expect(await reconfirm()).toMatchObject({ state: 'approved' });
    // Without its answer the finding stands again.
    const back = { actId, reason: 'wrong-case', explanation: REASONS.reasons };
    expect((await intake.act('olga.officer', file, 'retraction', back, {})).body).toMatchObject({ state: 'suspended' });
  });

  test('G-11: a counsellor says yes to the consent only, and no to anything', async () => {
    const file = await givenTraveller();
    const counsellor = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|konrad.counsellor`, role: 'counsellor' };
    await intake.act('olga.officer', file, 'access', counsellor, {});
    const look = (kind: string, outcome: string) => intake.act('konrad.counsellor', file, 'rechecks', { kind, outcome });
    expect((await look('litigation', 'holds')).body.errors).toMatchObject([{ pointer: '#/kind', rule: 'consent-only' }]);
    expect([(await look('consent', 'holds')).body.state, (await look('fitness', 'fails')).body.state]).toEqual(['approved', 'suspended']);
  });

  test('G-11: found unfit, or held by a court, she is cleared by a new paper and not by a second look', async () => {
    const file = await givenTraveller();
    const { rows } = await intake.outside.query('SELECT person_ref AS "personRef" FROM person WHERE return_id = $1', [file.returnId]);
    const guarded = async (): Promise<unknown> =>
      (await intake.outside.query('SELECT recheck_obstacles($1, guard_now()) AS open', [file.returnId])).rows[0].open;
    let revision = 1;
    for (const [kind, paper] of [
      ['fitness', 'EV-17'],
      ['litigation', 'EV-10'],
    ] as const) {
      const look = (outcome: string) => intake.act('olga.officer', file, 'rechecks', { kind, outcome, ...rows[0] }, { revision });
      await look('fails');
      expect((await look('holds')).body.errors).toMatchObject([{ pointer: '#/outcome', rule: 'paper-first' }]);
      await intake.clock.advance({ minutes: 1 });
      await addPaper(intake, file, paper, { daysOld: 1 });
      await addPaper(intake, file, paper, { persons: [randomUUID()] });
      revision = await addPaper(intake, file, paper, { basis: 'stated' });
      expect([(await look('holds')).status, await guarded()]).toEqual([422, ['G-11']]);
      revision = await addPaper(intake, file, paper);
      expect((await look('holds')).status).toBe(200);
    }
  });

  test.each([
    ['found unfit', 'rechecks', { kind: 'fitness', outcome: 'fails' }],
    ['not understood', 'notified', { ...NOTIFIED, understood: false }],
  ])('G-11, G-12: “%s” is taken back by a senior officer, and somebody else lets her go', async (_, path, said) => {
    const file = await givenTraveller();
    const { actId } = (await intake.act('omar.officer', file, path, said)).body;
    const back = { actId, reason: 'wrong-case', explanation: REASONS.reasons };
    expect((await intake.act('olga.officer', file, 'retraction', back, {})).body).toMatchObject({ type: '/problems/senior-required' });
    // She signed before, which spares her nothing.
    expect((await intake.act('sara.senior', file, 'retraction', back, {})).body).toMatchObject({ state: 'suspended' });
    expect((await intake.act('sara.senior', file, 'reconfirmation', REASONS)).body).toMatchObject({ refusals: ['freer-decides'] });
    expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body).toMatchObject({ refusals: ['freer-decides'] });
    await intake.act('olga.officer', file, 'reconfirmation', REASONS);
    await lookAgain(file);
    expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('the journey goes elsewhere than was reviewed since it was planned', async () => {
    const file = await givenTraveller();
    await intake.outside.query(`UPDATE return_revision SET destination_region = 'NG-ED' WHERE return_id = $1`, [file.returnId]);
    expect(codes((await depart(file)).body)).toEqual(['way-not-reviewed']);
  });

  test('a journey that was planned to end in Kosovo is not taken on a review of Serbia', async () => {
    const file = await givenTraveller();
    const toSerbia = `UPDATE return_revision SET facts = facts || '{"destinationCountry": "RS"}', destination_country = 'RS', destination_region = NULL`;
    await intake.outside.query(`${toSerbia} WHERE return_id = $1`, [file.returnId]);
    const refusals = async (region: string) => {
      const { rows } = await intake.outside.query(
        `UPDATE journey j SET countries = '{AT,RS}', region = $2 FROM journey_return r
          WHERE r.journey_id = j.journey_id AND r.return_id = $1 RETURNING j.journey_id`,
        [file.returnId, region],
      );
      const guard = await intake.outside.query('SELECT journey_obstacles($1, $2, guard_now()) AS open', [
        file.returnId,
        rows[0].journey_id,
      ]);
      return [codes((await depart(file)).body).includes('way-not-reviewed'), guard.rows[0].open];
    };
    expect(await refusals('RS-28')).toEqual([true, ['way-not-reviewed']]);
    expect(await refusals('RS-00')).toEqual([false, []]);
  });

  test('G-11, T-08: what a guard counts from is not dated back on the recorder’s word, nor into the future', async () => {
    const file = await givenTraveller({}, { notified: null, rechecks: [] });
    const early = new Date(intake.clock.now().getTime() - 30 * 3_600_000).toISOString();
    const late = new Date(intake.clock.now().getTime() + 3_600_000).toISOString();
    const told = await intake.act('olga.officer', file, 'notified', { ...NOTIFIED, happenedAt: early });
    expect([told.status, told.body.errors[0].rule]).toEqual([422, 'document-required']);
    const ahead = await intake.act('olga.officer', file, 'rechecks', { kind: 'consent', outcome: 'holds', happenedAt: late });
    expect([ahead.status, ahead.body.errors[0].rule]).toEqual([422, 'act-time-future']);
    const long = new Date(intake.clock.now().getTime() - 40 * 86_400_000).toISOString();
    const beforeIt = await intake.act('olga.officer', file, 'notified', { ...NOTIFIED, happenedAt: long, document: 'register 7' });
    expect([beforeIt.status, beforeIt.body.errors[0].rule]).toEqual([422, 'act-time-too-early']);
    expect(codes((await depart(file)).body)).toEqual(expect.arrayContaining(['not-told', ...KINDS]));
  });

  describe('T-08 of a telling that is typed up later', () => {
    const inWorkingDays = (days: number) => daysToObject(intake.clock.now(), days, USUAL_CALENDAR);
    async function tell(file: CaseFile, daysAgo: number) {
      const happenedAt = new Date(intake.clock.now().getTime() - daysAgo * 86_400_000).toISOString();
      return (await intake.act('olga.officer', file, 'notified', { ...NOTIFIED, happenedAt, document: 'register 7' })).body;
    }

    test.each([
      [3, {}],
      [8, { level: 'high' }],
    ] as const)('leaves %i working days from its record: %j', async (days, given) => {
      const file = await givenTraveller(given, { notified: null, second: 'level' in given });
      const { lastDay, end } = inWorkingDays(days);
      expect([(await tell(file, 20)).lastDayToObject, await windowEnd(file)]).toEqual([lastDay, end]);
      expect(codes((await depart(file)).body)).toEqual(['T-08']);
    });

    test('brings no day forward that she was given, although that telling is taken back', async () => {
      const file = await givenTraveller({}, { notified: null, rechecks: [] });
      const { actId } = await tell(file, 0);
      const retraction = { actId, reason: 'wrong-case', explanation: REASONS.reasons };
      expect((await intake.act('sara.senior', file, 'retraction', retraction)).status).toBe(200);
      expect((await tell(file, 8)).lastDayToObject).toBe(inWorkingDays(5).lastDay);
    });

    test('does not begin anew where she has had her time', async () => {
      const file = await givenTraveller({}, { notified: null, rechecks: [] });
      const { lastDay, end } = inWorkingDays(5);
      await tell(file, 0);
      await intake.clock.advance({ hours: 7 * 24 });
      expect([(await tell(file, 20)).lastDayToObject, await windowEnd(file)]).toEqual([lastDay, end]);
    });
  });

  test('G-12: a lawyer who was not told is not shown out by an officer, and in vain by a senior one (AL-31); notification learns who is left', async () => {
    const file = await givenTraveller({}, { notified: { ...NOTIFIED, told: ['person'] } });
    const lawyer = { userId: `${intake.issuer.issuers[0]!.issuer}|rita.representative`, role: 'representative' };
    expect((await intake.act('olga.officer', file, 'access', lawyer, {})).status).toBe(201);
    await intake.get('rita.representative', `/api/returns/${file.caseRef}`);
    const invited = () => intake.notification.neighbour.of(ReturnInvited, file.caseRef).at(-1)?.['invited'] as object[] | undefined;
    await until(() => invited()?.length === 1);
    expect(codes((await depart(file)).body)).toEqual(['not-told']);
    const refused = await intake.act('olga.officer', file, 'access/end', lawyer, {});
    expect(refused.body).toMatchObject({ status: 403, type: '/problems/senior-required' });
    expect((await intake.act('sara.senior', file, 'access/end', lawyer, {})).status).toBe(200);
    expect(await intake.alert('AL-31', file)).toMatchObject({ severity: 'high' });
    await until(() => invited()?.length === 0);
    expect(codes((await depart(file)).body)).toEqual(['not-told']);
  });

  test('T-09: nobody is returned by force on one file who has taken the consent back on another since it was approved', async () => {
    const file = await givenTraveller({ ownWish: false });
    const other = await agreedElsewhere(intake, file);
    await revise(intake.acts, other.returnId, 2, { ownWish: false });
    const told = await intake.get('olga.officer', `/api/returns/${file.caseRef}/departure`);
    expect([await intake.stateOf(file), codes(told.body), codes((await depart(file)).body)]).toEqual(['approved', ['T-09'], ['T-09']]);
  });

  test('the notification that was taken back no longer starts T-08', async () => {
    const file = await givenTraveller();
    const { rows } = await intake.outside.query<{ act_id: string }>(`SELECT act_id FROM act WHERE return_id = $1 AND kind = 'notify'`, [
      file.returnId,
    ]);
    const retraction = { actId: rows[0]!.act_id, reason: 'did-not-happen', explanation: 'The interpreter did not come that day.' };
    expect((await intake.act('omar.officer', file, 'retraction', retraction, {})).status).toBe(200);
    expect(codes((await depart(file)).body)).toEqual(['not-told']);
  });
});

test('nobody is handed over on the way, until her arrival is a week overdue', async () => {
  const file = await givenTraveller();
  await depart(file);
  await intake.get('oskar.officer', '/api/returns');
  const handOver = () => intake.act('sara.senior', file, 'hand-over', { to: 'authority-south', ...REASONS });
  for (const days of [7, 1]) {
    expect((await handOver()).body).toMatchObject({ type: '/problems/not-handed-over', detail: expect.stringContaining('on the way') });
    await intake.clock.advance({ days });
  }
  expect((await handOver()).status).toBe(200);
});

test('one signature overrules no refusal by a departure that was taken back', async () => {
  const file = await givenTraveller();
  const { actId } = (await depart(file)).body;
  const overruling = () => intake.count('planned_return', file, 'is_approved_after(return_id, 0, 0)');
  expect(await overruling()).toBe(1);
  expect((await intake.act('sara.senior', file, 'retraction', { actId, reason: 'wrong-case', explanation: REASONS.reasons })).status).toBe(
    200,
  );
  expect(await overruling()).toBe(0);
});

describe('a family', () => {
  test('G-14: departs together, both orders at once without one left behind', async () => {
    const files = await givenTravellers(2, { partyId: await family() });
    const both = await Promise.all(files.map((file) => depart(file)));
    expect(both.map(({ body }) => body.state)).toEqual(['departed', 'departed']);
  });

  test('G-14: is recorded after the landing by the hour at which it left, without a separation', async () => {
    const files = await givenTravellers(2, { partyId: await family() });
    await intake.clock.advance({ hours: 9 });
    for (const file of files) expect((await depart(file, { happenedAt: `${travelDay}T10:00:00Z` })).body.state).toBe('departed');
  });

  test('G-14: nobody leaves while another member is not cleared, unless a reasoned separation is on record', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    await intake.act('mona.monitor', child, 'stop', { reasons: 'The child is ill.' }, {});
    const refused = await depart(mother);
    expect(codes(refused.body)).toEqual([child.caseRef]);
    expect((await intake.act('olga.officer', mother, 'separation', REASONS)).status).toBe(403);
    const separated = await intake.act('sara.senior', mother, 'separation', REASONS);
    expect(separated.body).toMatchObject({ state: 'approved' });
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    expect((await depart(child)).status).toBe(409);
  });

  test('G-14: nobody leaves while another member, although approved, could not board', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() }, { rechecks: [] })) as [CaseFile, CaseFile];
    const lookAt = async (file: CaseFile) => {
      for (const kind of KINDS) await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' });
    };
    await lookAt(mother);
    expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
    await lookAt(child);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('G-10, G-14: nobody leaves ahead of a member whose review or support has fallen, although intake has not heard of it', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    const [risk, support] = [intake.countryRisk.neighbour.answerAbout, intake.partner.neighbour.answerAbout];
    risk.set(child.caseRef, { stands: false, reasons: ['review-superseded'] });
    expect((await depart(mother)).body).toMatchObject({ obstacles: [{ code: child.caseRef, guard: 'G-14' }] });
    expect(await intake.alert('AL-06', child)).toMatchObject({ reasons: ['G-10', 'country-risk'] });
    risk.clear();
    support.set(child.caseRef, 'fails');
    expect((await depart(mother)).body).toMatchObject({ type: '/problems/standing-unknown', services: ['reintegration-partner'] });
    support.set(child.caseRef, { stands: false, reasons: ['confirmation-ended'] });
    expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
    await intake.act('sara.senior', mother, 'separation', REASONS);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('G-10: the others are asked about at once, so that a large family waits no longer than a small one', async () => {
    const [first] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile];
    const { neighbour } = intake.countryRisk;
    const before = neighbour.questions.length;
    neighbour.meanwhile = async () => {
      await until(() => neighbour.questions.length >= before + 2);
    };
    expect((await depart(first)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14: nobody leaves on a journey on which another member is not', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
    expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
    // A letter is about one of them, and waits for nobody else's case.
    await intake.outside.query('BEGIN');
    await intake.outside.query('SELECT FROM planned_return WHERE return_id = $1 FOR UPDATE', [child.returnId]);
    const letter = await intake.get('olga.officer', `/api/returns/${mother.caseRef}/letter?purpose=safeguard-review`);
    await intake.outside.query('ROLLBACK');
    expect(letter.status).toBe(200);
  });

  test('G-14: a child whose return was refused or withdrawn and closed is left behind by a decision only', async () => {
    for (const [ending, body, reason] of [
      ['decision', REFUSE, 'refusal-final'],
      ['withdrawal', { by: 'authority', ...REASONS }, 'withdrawn'],
    ] as const) {
      const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
      expect((await intake.act('olga.officer', child, ending, body)).status).toBe(200);
      expect((await intake.act('olga.officer', child, 'closing', { reason, explanation: REASONS.reasons })).body).toMatchObject({
        state: 'closed',
      });
      expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
      const { rows } = await intake.outside.query('SELECT party_obstacles($1, guard_now()) AS cleared, has_left_family($2) AS gone', [
        mother.returnId,
        child.returnId,
      ]);
      expect(rows).toEqual([{ cleared: ['G-14'], gone: false }]);
      expect((await intake.act('sara.senior', mother, 'separation', REASONS)).status).toBe(200);
      expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    }
  });

  test('G-14: a separation for a while covers no refusal or withdrawal of the other return that came after it', async () => {
    for (const [ending, body] of [
      ['decision', REFUSE],
      ['withdrawal', { by: 'authority', ...REASONS }],
    ] as const) {
      const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
      const written = { ...REASONS, ...(await intake.read('sara.senior', mother)) };
      await intake.act('mona.monitor', child, 'stop', { reasons: 'The child is ill.' }, {});
      expect((await intake.act('sara.senior', mother, 'separation', written)).ok).toBe(true);
      expect((await intake.act('sara.senior', child, ending, body)).status).toBe(200);
      // Nor one that came while it was written.
      expect((await intake.act('sara.senior', mother, 'separation', written)).status).toBe(412);
      expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
      await intake.act('sara.senior', mother, 'separation', { ...REASONS, ...(await intake.read('sara.senior', mother)) });
      expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    }
  });

  const says = ({ returnId }: CaseFile, facts: object) =>
    intake.outside.query('UPDATE return_revision SET facts = facts || $2 WHERE return_id = $1', [returnId, facts]);
  const isWithParent = (child: CaseFile) => says(child, { childSituation: 'with-parent', ageBand: '0-11' });
  const names = (child: CaseFile, { caseRef }: CaseFile) =>
    intake.act('sara.senior', child, 'separation', { ...REASONS, parent: caseRef, separates: false });
  const withMother = async (): Promise<[CaseFile, CaseFile]> => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    await isWithParent(child);
    await names(child, mother);
    return [mother, child];
  };
  const guarded = async ({ returnId }: CaseFile): Promise<unknown> =>
    (
      await intake.outside.query('SELECT journey_obstacles($1, journey_id, guard_now()) AS open FROM journey_return WHERE return_id = $1', [
        returnId,
      ])
    ).rows[0].open;

  test('a child that was cleared as being with a parent does not leave without one, whether she has died or a separation says so', async () => {
    const [dead, orphan] = await withMother();
    expect((await intake.act('olga.officer', dead, 'closing', { reason: 'death', explanation: REASONS.reasons })).status).toBe(200);
    expect(codes((await depart(orphan)).body)).toEqual([dead.caseRef, 'without-parent']);
    await intake.act('sara.senior', orphan, 'separation', REASONS);
    expect([codes((await depart(orphan)).body), await guarded(orphan)]).toEqual([['without-parent'], ['without-parent']]);
    const father = [{ personRef: randomUUID(), role: 'accompanying', relation: 'parent', ageBand: '30-59' }];
    await intake.outside.query('UPDATE return_revision SET persons = $2 WHERE return_id = $1', [orphan.returnId, JSON.stringify(father)]);
    expect(await guarded(orphan)).toEqual([]);
    const [boarded, bereaved] = await withMother();
    await depart(boarded);
    expect((await intake.act('olga.officer', boarded, 'closing', { reason: 'death', explanation: REASONS.reasons })).status).toBe(200);
    expect([codes((await depart(bereaved)).body), await guarded(bereaved)]).toEqual([
      ['not-approved', 'not-safe', 'without-parent'],
      ['without-parent'],
    ]);
    const [stopped, alone] = await withMother();
    await intake.act('mona.monitor', stopped, 'stop', { reasons: 'She is ill.' }, {});
    await intake.act('sara.senior', alone, 'separation', REASONS);
    expect([codes((await depart(alone)).body), await guarded(alone)]).toEqual([['without-parent'], ['without-parent']]);
    for (const file of (await withMother()).reverse()) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
    for (const file of await withMother()) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('nor with a parent or carer on its return who is at most eight years older', async () => {
    const [child] = (await givenTravellers(1)) as [CaseFile];
    for (const [own, relation, ageBand, open] of [
      ['16-17', 'parent', '18-20', ['without-parent']],
      ['12-15', 'carer', '18-20', ['without-parent']],
      ['21-29', 'parent', '21-29', ['without-parent']],
      ['12-15', 'parent', '21-29', []],
      ['0-11', 'parent', '18-20', []],
    ] as const) {
      await says(child, { childSituation: 'with-parent', ageBand: own });
      const along = [{ personRef: randomUUID(), role: 'accompanying', relation, ageBand }];
      await intake.outside.query('UPDATE return_revision SET persons = $2 WHERE return_id = $1', [child.returnId, JSON.stringify(along)]);
      expect(await guarded(child)).toEqual(open);
    }
  });

  const journeyOf = async ({ returnId }: CaseFile): Promise<string> => {
    const { rows } = await intake.outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [returnId]);
    return `/api/journeys/${String(rows[0].journey_id)}`;
  };

  test.each([
    ['is stopped', (mother: CaseFile) => intake.act('mona.monitor', mother, 'stop', { reasons: 'She is ill.' }, {})],
    ['is stopped by the partner', (mother: CaseFile) => intake.act('carla.coordinator', mother, 'stop', { reasons: 'Not safe.' }, {})],
    [
      'is taken off the aircraft',
      async (mother: CaseFile) => {
        await depart(mother);
        const aborted = await intake.act('olga.officer', mother, 'departure-aborted', REASONS, {});
        await intake.clock.advance({ minutes: 11 });
        return aborted;
      },
    ],
    [
      'is booked for the next day',
      async (mother: CaseFile) => {
        const change = { legs: legs(shifted(travelDay, 1)), returns: [mother.caseRef] };
        return intake.send('patch', 'olga.officer', await journeyOf(mother), change, { revision: 1 });
      },
    ],
    [
      'leaves on another journey',
      async (mother: CaseFile) => {
        const other = await intake.post('olga.officer', '/api/journeys', { legs: legs(travelDay, '11:00'), returns: [mother.caseRef] });
        await intake.clock.advance({ minutes: 1 });
        await intake.act('olga.officer', mother, 'rechecks', { kind: 'papers-and-plan', outcome: 'holds' });
        return depart(mother, { journeyId: other.body.journeyId });
      },
    ],
  ])('AL-36: people are called for a child that went through the gate first, when its mother %s', async (_, staysBehind) => {
    const [mother, child] = await withMother();
    expect((await depart(child)).body).toMatchObject({ state: 'departed' });
    expect((await staysBehind(mother)).status).toBeLessThan(300);
    expect(await intake.alert('AL-36', child)).toMatchObject({ severity: 'critical', reasons: ['without-parent'] });
  });

  /** Why people are called for each of them, once the work that is due after so many minutes is done. */
  const calledFor = async (minutes: number, ...files: CaseFile[]): Promise<string[][]> => {
    await intake.clock.advance({ minutes });
    const ids = files.map(({ returnId }) => returnId);
    const read =
      'SELECT attention, next_change_at <= guard_now() AS due FROM planned_return WHERE return_id = ANY ($1) ORDER BY array_position($1, return_id)';
    const settled = await until(async () => {
      await intake.app.get(DueService).deriveDue(new Portions());
      const { rows } = await intake.outside.query<{ attention: string[]; due: boolean | null }>(read, [ids]);
      return rows.every(({ due }) => due !== true) && rows;
    });
    return settled.map(({ attention }) => attention.filter((key) => key.startsWith('AL-36')).map((key) => key.replace(/:\w{12}$/, '')));
  };
  const inOrder = async (first: string): Promise<[CaseFile, CaseFile]> => {
    const [mother, child] = await withMother();
    return first === 'mother' ? [mother, child] : [child, mother];
  };

  test.each([
    ['child', 'without-parent'],
    ['mother', 'child-stays'],
  ])(
    'AL-36: where the %s alone is recorded as departed, people are called once the flight has left, until the other is too',
    async (first, reason) => {
      const [gone, other] = await inOrder(first);
      await intake.clock.moveTo(new Date(`${travelDay}T08:00:00Z`));
      expect((await depart(gone)).body).toMatchObject({ state: 'departed' });
      expect(await calledFor(125, gone, other)).toEqual([[], []]);
      await calledFor(10, gone);
      const raised = await intake.alert('AL-36', gone);
      expect(raised).toMatchObject({ severity: 'critical', reasons: [reason] });
      expect((await depart(other)).body).toMatchObject({ state: 'departed' });
      expect(await calledFor(0, gone, other)).toEqual([[], []]);
      await until(() =>
        intake.notification.neighbour.events.some(
          ({ type, data }) => type === AttentionCleared.type && data['dedupeKey'] === raised['dedupeKey'],
        ),
      );
    },
  );

  test('AL-36: people are called for a mother who went through the gate first, for each child that is stopped', async () => {
    const [mother, child, second] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    for (const each of [child, second]) {
      await isWithParent(each);
      await names(each, mother);
    }
    await depart(mother);
    await intake.act('mona.monitor', child, 'stop', { reasons: 'It is ill.' }, {});
    expect(await intake.alert('AL-36', mother)).toMatchObject({ severity: 'critical', reasons: ['child-stays'] });
    expect(await calledFor(0, mother)).toEqual([['AL-36:child-stays']]);
    await intake.act('mona.monitor', second, 'stop', { reasons: 'It is ill too.' }, {});
    expect(await calledFor(0, mother)).toEqual([['AL-36:child-stays', 'AL-36:child-stays']]);
  });

  test.each(['mother', 'child'])(
    'AL-36: nobody is called for a mother and her child who are turned back together, the %s first',
    async (first) => {
      const files = await inOrder(first);
      for (const file of files) await depart(file);
      await intake.clock.advance({ hours: 2 });
      for (const file of files) {
        expect((await intake.act('olga.officer', file, 'turned-back', REASONS, {})).body).toMatchObject({ state: 'suspended' });
        expect(await calledFor(6, ...files)).toEqual([[], []]);
      }
      for (const file of files) await intake.alert('AL-07', file);
      expect(
        files.flatMap(({ caseRef }) => intake.notification.neighbour.of(AttentionRaised, caseRef)).map(({ code }) => code),
      ).not.toContain('AL-36');
    },
  );

  const arrives = async (file: CaseFile, condition: 'safe' | 'concern' = 'safe') => {
    const met = { caseRef: file.caseRef, version: 1, partnerId: randomUUID(), at: intake.clock.now().toISOString() };
    await intake.partner.say(messageOf(ArrivalConfirmed, { ...met, condition, handoverAccepted: true }));
    await until(async () => (await intake.stateOf(file)) === 'arrived');
  };

  test('AL-36: a worry at the arrival of a mother calls people for her child, and worse news again, until that is met', async () => {
    const [mother, child] = await withMother();
    for (const file of [mother, child]) await depart(file);
    await arrives(mother, 'concern');
    expect(await calledFor(1, mother, child)).toEqual([[], ['AL-36:not-safe']]);
    const worse = { caseRef: mother.caseRef, version: 2, partnerId: randomUUID(), at: intake.clock.now().toISOString() };
    await intake.partner.say(messageOf(ConcernRaised, { ...worse, organisation: 'ngo-harbour', safety: 'threatened' }));
    await until(async () => (await intake.count('stop', child)) === 2);
    expect(await calledFor(1, child)).toEqual([['AL-36:not-safe#2']]);
    await arrives(child);
    expect(await calledFor(1, child)).toEqual([[]]);
  });

  test.each(['mother', 'child'])('AL-36: nor when they leave, are diverted and arrive together, the %s first', async (first) => {
    const files = await inOrder(first);
    const diversion = { reasons: 'Weather.', place: 'ACC', scheduledArrivalAt: `${travelDay}T19:00:00.000Z` };
    for (const file of files) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
    for (const step of [(file: CaseFile) => intake.act('olga.officer', file, 'diverted', diversion, {}), arrives])
      for (const file of files) {
        await step(file);
        expect(await calledFor(step === arrives ? 60 : 6, ...files)).toEqual([[], []]);
      }
  });

  const divert = (file: CaseFile, hour: string, more = {}) => {
    const diversion = { reasons: 'Weather.', place: 'ACC', scheduledArrivalAt: `${travelDay}T${hour}Z`, ...more };
    return intake.act('olga.officer', file, 'diverted', diversion, {});
  };

  test.each(['mother', 'child'])('AL-36: people are called for the child where the %s alone is diverted, until both are', async (first) => {
    const [mother, child] = await withMother();
    const [one, other] = first === 'mother' ? [mother, child] : [child, mother];
    for (const file of [mother, child]) await depart(file);
    await calledFor(1, mother, child);
    // Elsewhere, at the hour that was planned.
    await divert(one, '17:00:00');
    expect(await calledFor(11, mother, child)).toEqual([[], ['AL-36:without-parent']]);
    await divert(other, '21:00:00');
    expect(await calledFor(11, mother, child)).toEqual([[], ['AL-36:without-parent']]);
    await divert(other, '17:00:00');
    expect(await calledFor(11, mother, child)).toEqual([[], []]);
    await intake.act('olga.officer', mother, 'turned-back', REASONS, {});
    expect(await calledFor(6, mother, child)).toEqual([[], []]);
  });

  test('AL-36: people are called for a child that was met before its mother was refused entry', async () => {
    const [mother, child] = await withMother();
    for (const file of [mother, child]) await depart(file);
    await arrives(child);
    await intake.act('olga.officer', mother, 'entry-refused', REASONS, {});
    expect(await calledFor(11, child)).toEqual([['AL-36:without-parent']]);
  });

  test('AL-36: the call for a child that arrived alone does not end when its mother is diverted once more', async () => {
    const [mother, child] = await withMother();
    for (const file of [mother, child]) await depart(file);
    await divert(mother, '19:00:00');
    await calledFor(11, child);
    await arrives(child);
    await divert(mother, '21:00:00');
    for (const minutes of [1, 11]) expect(await calledFor(minutes, child)).toEqual([['AL-36:without-parent']]);
  });

  test('of two diversions that are said to have happened at the same time, the correction holds', async () => {
    const file = await givenTraveller();
    await depart(file);
    await intake.clock.advance({ minutes: 5 });
    const happenedAt = intake.clock.now().toISOString();
    for (const hour of ['23:00:00', '19:00:00']) {
      await intake.clock.advance({ minutes: 1 });
      await divert(file, hour, { happenedAt });
    }
    const awaited = `SELECT jsonb_path_query_first(to_jsonb(s), '$.**.scheduledArrivalAt') AS at FROM case_snapshots($1) s`;
    expect((await intake.outside.query(awaited, [[file.returnId]])).rows).toEqual([{ at: Date.parse(`${travelDay}T19:00:00Z`) }]);
  });

  const isErased = async (file: CaseFile, reason: string): Promise<void> => {
    expect((await intake.act('sara.senior', file, 'closing', { reason, explanation: REASONS.reasons })).body.state).toBe('closed');
    expect((await intake.post('dina.dpo', `/api/returns/${file.caseRef}/erasure`, REASONS)).status).toBe(202);
    await until(async () => {
      await intake.app.get(ErasureService).eraseDue(new Portions());
      return (await intake.count('erasure', file, `part = 'file' AND key_destroyed_at IS NOT NULL`)) === 1;
    });
  };
  const judgedAnew = async ({ returnId }: CaseFile) =>
    intake.outside.query('UPDATE planned_return SET next_change_at = guard_now() WHERE return_id = $1', [returnId]);

  test.each([
    ['with it', []],
    ['another way', ['AL-36:without-parent']],
  ])('AL-36: erasing a mother who went %s changes nothing for her child on the way', async (way, called) => {
    const [mother, child] = await withMother();
    for (const file of [mother, child]) await depart(file);
    if (way === 'another way') await divert(mother, '19:00:00');
    await calledFor(11, child);
    await arrives(mother);
    await isErased(mother, 'transferred');
    await judgedAnew(child);
    expect(await calledFor(1, child)).toEqual([called]);
  });

  test('AL-36: nor does erasing a child who stayed end the call for its mother', async () => {
    const [mother, child] = await withMother();
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    expect(await calledFor(11, mother)).toEqual([['AL-36:child-stays']]);
    // Of a rare case the facts are erased too, and only its review says that it was a child.
    await intake.outside.query('UPDATE risk_review SET child = true WHERE return_id = $1', [child.returnId]);
    await isErased(child, 'transferred');
    await judgedAnew(mother);
    expect(await calledFor(1, mother)).toEqual([['AL-36:child-stays']]);
  });

  test('AL-36: the call for a child does not end by its arriving alone', async () => {
    const [, child] = await withMother();
    await depart(child);
    await calledFor(420, child);
    await arrives(child, 'concern');
    expect(await calledFor(1, child)).toEqual([['AL-36:without-parent']]);
  });

  test('AL-36: nobody is called for a mother whose child was meant to stay, and taken off the journey before she left', async () => {
    const [mother, child] = await withMother();
    await intake.clock.moveTo(new Date(`${travelDay}T08:00:00Z`));
    await intake.send('patch', 'olga.officer', await journeyOf(mother), { returns: [mother.caseRef] }, { revision: 1 });
    await isAssessed(mother);
    await intake.act('sara.senior', mother, 'separation', REASONS);
    await intake.clock.advance({ minutes: 1 });
    await intake.act('olga.officer', mother, 'rechecks', { kind: 'papers-and-plan', outcome: 'holds' });
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    await intake.act('mona.monitor', child, 'stop', { reasons: 'It is ill.' }, {});
    expect(await calledFor(180, mother)).toEqual([[]]);
  });

  test('a child that only travels along has no guardian: without a parent on that return, nothing is approved and nobody leaves', async () => {
    const along = (relation: string | undefined, ageBand: string, more = {}) => ({ role: 'accompanying', relation, ageBand, ...more });
    const familyInvolved = ({ returnId }: CaseFile, answer: string) =>
      intake.outside.query('UPDATE return_revision SET facts = facts || $2 WHERE return_id = $1', [returnId, { familyInvolved: answer }]);
    const takes = async ({ returnId }: CaseFile, ...companions: object[]): Promise<unknown> => {
      const persons = [{ role: 'principal', ageBand: '18-20' }, ...companions].map((person) => ({ personRef: randomUUID(), ...person }));
      await intake.outside.query('UPDATE return_revision SET persons = $2 WHERE return_id = $1', [returnId, JSON.stringify(persons)]);
      return (await intake.outside.query('SELECT clearance($1, guard_now())', [returnId])).rows[0].clearance;
    };
    const [brother, file] = [along('sibling', '0-11'), await intake.given()];
    for (const answer of ['yes', 'unknown']) {
      await familyInvolved(file, answer);
      expect(await takes(file, brother, along('parent', '30-59'))).toEqual(['G-03', 'child-along']);
      expect(await takes(file, along('child', '0-11'))).toEqual([]);
    }
    await familyInvolved(file, 'no');
    for (const companions of [[along('child', 'unknown')], [along('sibling', '18-20')], [brother, along('parent', '30-59')]])
      expect(await takes(file, ...companions)).toEqual([]);
    for (const companions of [
      [along(undefined, '16-17')],
      [along('child', '12-15')],
      [brother, along('parent', '18-20')],
      [along('spouse', 'unknown')],
      [along('sibling', '18-20', { countsAsChild: 'yes' })],
      [along('other', '12-15'), along('parent', '30-59')],
      [brother, along('carer', '30-59')],
      [brother],
    ])
      expect(await takes(file, ...companions)).toEqual(['G-03', 'child-along']);
    expect(codes((await intake.act('sara.senior', file, 'decision', APPROVE)).body)).toEqual(['child-along']);
    const { body } = await intake.get('olga.officer', `/api/returns/${file.caseRef}`);
    expect(body).toMatchObject({ state: 'blocked', turn: { about: 'child-along', whose: 'officer' } });
    const [approved] = (await givenTravellers(1)) as [CaseFile];
    await takes(approved, brother);
    expect(codes((await depart(approved)).body)).toContain('child-along');
  });

  test('a grown brother is no parent: where somebody of the family stays behind, a senior officer names the one who is', async () => {
    const [stays, goes, child] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await isWithParent(child);
    await intake.act('mona.monitor', stays, 'stop', { reasons: 'She is ill.' }, {});
    const separate = (file: CaseFile, parent?: string) => intake.act('sara.senior', file, 'separation', { ...REASONS, parent });
    const isKept = async () =>
      expect([codes((await depart(child)).body), await guarded(child)]).toEqual([['without-parent'], ['without-parent']]);
    for (const file of [goes, child]) await separate(file);
    await isKept();
    for (const nobody of [child.caseRef, randomUUID()])
      expect((await separate(child, nobody)).body.errors).toMatchObject([{ pointer: '#/parent', rule: 'parent' }]);
    await separate(child, stays.caseRef);
    await isKept();
    await separate(child, goes.caseRef);
    expect(await intake.count('act', child, `payload ->> 'parentReturn' = '${goes.caseRef}'`)).toBe(1);
    expect((await depart(child)).body).toMatchObject({ state: 'departed' });
  });

  test('no adult of any age is taken for the parent before being named, nor leaves the child at the gate meanwhile', async () => {
    const [adult, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    await isWithParent(child);
    await says(adult, { ageBand: '30-59' });
    expect(await guarded(child)).toEqual(['without-parent']);
    expect(codes((await depart(child)).body)).toEqual(['without-parent']);
    expect([codes((await depart(adult)).body), await guarded(adult)]).toEqual([[child.caseRef], ['G-14']]);
    await names(child, adult);
    const history = await intake.get('olga.officer', `/api/returns/${child.caseRef}/timeline`);
    expect(history.body.entries).toContainEqual(expect.objectContaining({ kind: 'name-parent', changed: { parentReturn: adult.caseRef } }));
    for (const file of [adult, child]) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('naming the parent parts nobody, and no child leaves ahead of a mother who has to wait for another', async () => {
    const [mother, child, brother] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await isWithParent(child);
    await says(child, { ageBand: '12-15' });
    const decide = (file: CaseFile, said = {}) => intake.act('sara.senior', file, 'separation', { ...REASONS, ...said });
    expect((await decide(child, { separates: false })).body.errors).toMatchObject([{ pointer: '#/parent' }]);
    await decide(child, { parent: mother.caseRef, separates: false });
    expect(await guarded(child)).toEqual([]);
    await intake.act('mona.monitor', brother, 'stop', { reasons: 'He is ill.' }, {});
    expect(codes((await depart(child)).body)).toEqual([brother.caseRef]);
    await decide(child);
    expect(codes((await depart(child)).body)).toEqual(['without-parent']);
    expect(await guarded(child)).toEqual(['without-parent']);
    await decide(mother);
    for (const file of [child, mother]) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test.each(['ABM', 'AMB', 'BAM', 'BMA', 'MAB', 'MBA'])('a mother M and her children A and B leave in the order %s', async (order) => {
    const files = await givenTravellers(3, { partyId: await family() });
    const [mother, a, b] = files as [CaseFile, CaseFile, CaseFile];
    for (const child of [a, b]) await isWithParent(child);
    for (const child of [a, b]) await names(child, mother);
    for (const who of order) {
      const { body } = await depart(files['MAB'.indexOf(who)]!);
      expect([who, codes(body), body.state]).toEqual([who, [], 'departed']);
    }
  });

  const isKeptFor = async (file: CaseFile, code: string) =>
    expect([codes((await depart(file)).body), await guarded(file)]).toEqual([[code], [code]]);

  const HEARD = { ...REASONS, guardianHeard: 'In person, minutes on file.' };
  /** As if her review had asked who is left behind (SG-27), and had the assessment. */
  const isAssessed = async ({ returnId }: CaseFile): Promise<void> => {
    const { met, na, ...rest } = safeguards();
    const assessed = { ...rest, met: [...met, 'SG-27'], na: na.filter((code) => code !== 'SG-27') };
    await intake.outside.query('UPDATE risk_review SET safeguards = $2 WHERE return_id = $1', [returnId, assessed]);
  };

  test.each([
    ['is not on the journey', () => Promise.resolve()],
    ['is refused', (child: CaseFile) => intake.act('olga.officer', child, 'decision', REFUSE)],
    [
      'is handed to another State',
      (child: CaseFile) => intake.act('selim.senior', child, 'closing', { reason: 'transferred', explanation: REASONS.reasons }),
    ],
  ])('SG-27: no separation sends a mother away from a child that %s, while her review says that nobody stays', async (_, stays) => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
    await addReview(intake.projections, child, { version: 2, child: true });
    await stays(child);
    await intake.act('sara.senior', mother, 'separation', HEARD);
    await isKeptFor(mother, 'child-left-behind');
    await isAssessed(mother);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14, SG-27: a child whose case another authority has is waited for, which only her own officers are told', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
    await intake.get('oskar.officer', '/api/returns');
    expect((await intake.act('sara.senior', child, 'hand-over', { to: 'authority-south', ...REASONS })).status).toBe(200);
    await addReview(intake.projections, child, { version: 2, revision: 2, child: true });
    const shown = async (user: DemoUserName, { caseRef }: CaseFile) =>
      codes((await intake.get(user, `/api/returns/${caseRef}/departure`)).body);
    expect(await shown('olga.officer', mother)).toEqual(['family-elsewhere']);
    expect(await shown('oskar.officer', child)).toContain('family-elsewhere');
    expect(await shown('mona.monitor', mother)).toEqual([child.caseRef]);
    const { rows } = await intake.acts.query('SELECT is_waited_for FROM family_elsewhere($1)', [child.returnId]);
    expect(rows).toEqual([{ is_waited_for: false }]);
    expect((await depart(mother)).body.obstacles).toEqual([{ code: 'family-elsewhere', guard: 'G-14' }]);
    expect((await intake.act('sara.senior', mother, 'separation', REASONS)).body.errors).toMatchObject([{ rule: 'guardian-heard' }]);
    await intake.act('sara.senior', mother, 'separation', HEARD);
    await isKeptFor(mother, 'child-left-behind');
    await isAssessed(mother);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    expect(await shown('oskar.officer', child)).not.toContain('family-elsewhere');
  });

  test('SG-27: a parent who travels along on the return of one child is not sent away from another either', async () => {
    const [leaving, staying] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
    await addReview(intake.projections, staying, { version: 2, child: true });
    const ofChild = 'UPDATE risk_review SET safeguards = $2 WHERE return_id = $1';
    await intake.outside.query(ofChild, [leaving.returnId, safeguards({ child: true })]);
    await intake.act('sara.senior', leaving, 'separation', HEARD);
    expect(await guarded(leaving)).toEqual([]);
    const father = [{ personRef: randomUUID(), role: 'accompanying', relation: 'parent', ageBand: '30-59' }];
    await intake.outside.query('UPDATE return_revision SET persons = $2 WHERE return_id = $1', [leaving.returnId, JSON.stringify(father)]);
    await isKeptFor(leaving, 'child-left-behind');
  });

  test('G-14: a relative who is booked on two journeys is cleared for neither', async () => {
    const [mother, child] = await withMother();
    await intake.post('olga.officer', '/api/journeys', { legs: legs(travelDay, '11:00'), returns: [child.caseRef] });
    expect([codes((await depart(mother)).body), await guarded(mother)]).toEqual([[child.caseRef], ['G-14']]);
  });

  describe('that is recorded afterwards', () => {
    const LATE = 'cleared-afterwards';
    const then = () => ({ happenedAt: `${travelDay}T10:00:00Z` });
    const before = () => ({ happenedAt: `${travelDay}T09:00:00Z` });
    async function wasKeptFor(file: CaseFile, code: string, guard = code): Promise<void> {
      const asked =
        'SELECT journey_obstacles($1, journey_id, $2) || party_obstacles($1, guard_now(), $2) AS open FROM journey_return WHERE return_id = $1';
      const { rows } = await intake.outside.query(asked, [file.returnId, then().happenedAt]);
      const { body } = await depart(file, then());
      expect([body.type, codes(body), rows[0].open]).toEqual(['/problems/not-cleared', [code], [guard]]);
    }

    test('is not cleared by a later separation, however dated, nor by the other leaving or being closed since', async () => {
      const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
      await intake.act('mona.monitor', child, 'stop', { reasons: 'The child is ill.' }, {});
      await intake.clock.advance({ hours: 9 });
      expect((await intake.act('sara.senior', mother, 'separation', { ...HEARD, ...before() })).status).toBe(200);
      await wasKeptFor(mother, child.caseRef, 'G-14');
      await intake.act('sara.senior', child, 'closing', { reason: 'registered-in-error', explanation: REASONS.reasons });
      await wasKeptFor(mother, LATE);
      const [first, follows] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
      await intake.clock.advance({ hours: 9 });
      await intake.act('olga.officer', follows, 'departure-outside', OUTSIDE, {});
      await wasKeptFor(first, LATE);
    });

    test('nor by naming the parent', async () => {
      const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
      await isWithParent(child);
      await intake.clock.advance({ hours: 9 });
      await names(child, mother);
      await wasKeptFor(child, LATE);
      await wasKeptFor(mother, child.caseRef, 'G-14');
    });

    test('nor by taking a child off the journey that could not leave', async () => {
      const [mother, child] = await withMother();
      await isAssessed(mother);
      await intake.act('mona.monitor', child, 'stop', { reasons: 'The child is ill.' }, {});
      await intake.act('sara.senior', mother, 'separation', HEARD);
      await intake.clock.advance({ hours: 9 });
      await intake.send('delete', 'olga.officer', await journeyOf(child), { noShow: child.caseRef }, { revision: 1 });
      await wasKeptFor(mother, LATE);
    });

    test('nor by CN-02, a yes to the hour, or taking back that she did not understand; a yes that is told again was in time', async () => {
      const [unnamed, unawaited, untold, awaited] = (await givenTravellers(4)) as [CaseFile, CaseFile, CaseFile, CaseFile];
      const accepted = 'UPDATE support_confirmation SET conditional = true, accepted_arrival_at = $2 WHERE return_id = $1';
      const accepts = ({ returnId }: CaseFile) => intake.outside.query(accepted, [returnId, `${travelDay}T17:00:00Z`]);
      await accepts(awaited);
      await says(unnamed, { shareWithPartner: 'yes' });
      const denied = await intake.act('olga.officer', untold, 'notified', { ...NOTIFIED, understood: false }, { revision: 9 });
      await intake.clock.advance({ hours: 9 });
      for (const file of [unawaited, awaited]) await accepts(file);
      const { rows } = await intake.outside.query('SELECT person_ref FROM person WHERE return_id = $1', [unnamed.returnId]);
      const yes = { personRef: rows[0].person_ref, code: 'CN-02', given: true, whose: 'person', document: 'form 12' };
      expect((await intake.act('olga.officer', unnamed, 'consents', { ...yes, ...before() })).body).not.toHaveProperty('errors');
      await intake.act('sara.senior', untold, 'retraction', {
        actId: denied.body.actId,
        reason: 'wrong-case',
        explanation: REASONS.reasons,
      });
      await wasKeptFor(unawaited, LATE);
      expect(await intake.stateOf(untold)).toBe('suspended');
      expect(codes((await intake.act('olga.officer', unnamed, 'departure', then(), { revision: 2 })).body)).toContain(LATE);
      expect((await depart(awaited, then())).body.state).toBe('departed');
    });

    test('nor by a revision, a new EV-12, or the end of a promise whose conditions were not met', async () => {
      const [revised, planned, rid, untouched] = (await givenTravellers(4)) as [CaseFile, CaseFile, CaseFile, CaseFile];
      await intake.clock.advance({ hours: 9 });
      for (const file of [revised, planned, untouched]) {
        await addPaper(intake, file, file === planned ? 'EV-12' : 'EV-07');
        const its = `SELECT act_id FROM ${file === revised ? 'return_revision' : 'evidence'} WHERE return_id = $1 ORDER BY revision DESC LIMIT 1`;
        await intake.outside.query(`UPDATE act SET recorded_at = guard_now() WHERE act_id = (${its})`, [file.returnId]);
      }
      const ended = `UPDATE support_confirmation SET status = 'withdrawn', ended_at = guard_now(), conditional = $2 WHERE return_id = $1`;
      for (const file of [rid, untouched]) await intake.outside.query(ended, [file.returnId, file === rid]);
      const { rows } = await intake.outside.query('SELECT is_cleared_afterwards(unnest($1::uuid[]), $2) AS late', [
        [revised, planned, rid, untouched].map(({ returnId }) => returnId),
        then().happenedAt,
      ]);
      expect(rows.map(({ late }) => late)).toEqual([true, true, true, false]);
    });

    test('passes on a separation that stood at its hour, although the other’s return was withdrawn since', async () => {
      const [leaves, stays] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
      await intake.act('sara.senior', leaves, 'separation', HEARD);
      await intake.clock.advance({ hours: 9 });
      expect((await intake.act('olga.officer', stays, 'withdrawal', { by: 'authority', ...REASONS })).body).toMatchObject({
        state: 'withdrawn',
      });
      expect((await depart(leaves, then())).body.state).toBe('departed');
    });

    test('passes where it flew together, although another has a later hour and a needless separation followed', async () => {
      const [mother, child] = await withMother();
      await intake.clock.advance({ minutes: 20 });
      await intake.act('sara.senior', child, 'separation', { ...HEARD, parent: mother.caseRef });
      expect((await depart(mother)).body.state).toBe('departed');
      await intake.clock.advance({ hours: 9 });
      expect((await depart(child, then())).body.state).toBe('departed');
    });
  });

  test('SG-27: a child on her journey stays too where it has to wait for somebody else', async () => {
    const partyId = await family();
    const [mother, child, father] = (await givenTravellers(3, { partyId }, { aboard: 2 })) as [CaseFile, CaseFile, CaseFile];
    await isWithParent(child);
    await names(child, father);
    await intake.act('sara.senior', mother, 'separation', HEARD);
    await isKeptFor(mother, 'child-left-behind');
  });

  test('SG-27: a child that has died is not left behind, but one that travelled along with who has died is', async () => {
    const [mother, other] = (await givenTravellers(2, { partyId: await family() }, { aboard: 1 })) as [CaseFile, CaseFile];
    await addReview(intake.projections, other, { version: 2, child: true });
    await intake.act('olga.officer', other, 'closing', { reason: 'death', explanation: REASONS.reasons });
    await intake.act('sara.senior', mother, 'separation', HEARD);
    expect(await guarded(mother)).toEqual([]);
    await intake.outside.query(`UPDATE person SET role = 'accompanying' WHERE return_id = $1`, [other.returnId]);
    await isKeptFor(mother, 'child-left-behind');
  });

  test('no mother leaves ahead of a child that has to wait for another, whether she is named or not', async () => {
    const [mother, child, brother] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await isWithParent(child);
    const decide = (file: CaseFile, said = {}) => intake.act('sara.senior', file, 'separation', { ...REASONS, ...said });
    await intake.act('mona.monitor', brother, 'stop', { reasons: 'He is ill.' }, {});
    await decide(mother);
    await isKeptFor(mother, 'child-stays');
    await decide(child, { parent: mother.caseRef, separates: false });
    await isKeptFor(mother, 'child-stays');
    await decide(child);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    expect((await depart(child)).body).toMatchObject({ state: 'departed' });
  });

  test('a child that cannot leave keeps its mother, and her other child, until it is taken off the journey', async () => {
    const [mother, ill, sister] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    for (const child of [ill, sister]) await isWithParent(child);
    await isAssessed(sister); // her review is that of an adult here
    await intake.act('mona.monitor', ill, 'stop', { reasons: 'The child is ill.' }, {});
    for (const file of [mother, sister]) await intake.act('sara.senior', file, 'separation', REASONS);
    await names(ill, mother);
    await names(sister, mother);
    await isKeptFor(mother, 'child-stays');
    await isKeptFor(sister, 'without-parent');
    const { rows } = await intake.outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [ill.returnId]);
    const without = { legs: legs(travelDay, '11:00'), returns: [mother.caseRef, sister.caseRef], reason: 'The child stays in hospital.' };
    const changed = await intake.send('patch', 'olga.officer', `/api/journeys/${rows[0].journey_id as string}`, without, { revision: 1 });
    expect(changed.status).toBe(200);
    await intake.clock.advance({ hours: 1 });
    for (const file of [mother, sister]) await intake.act('olga.officer', file, 'rechecks', { kind: 'papers-and-plan', outcome: 'holds' });
    await isKeptFor(mother, 'child-left-behind');
    await isKeptFor(sister, 'without-parent');
    await isAssessed(mother);
    for (const file of [mother, sister]) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('a child that cannot leave keeps neither the adult it does not name, nor its mother once its file is closed', async () => {
    const [mother, child, uncle] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await isWithParent(child);
    await intake.act('mona.monitor', uncle, 'stop', { reasons: 'He is ill.' }, {});
    for (const file of [mother, child]) await intake.act('sara.senior', file, 'separation', REASONS);
    await isKeptFor(mother, 'child-stays');
    await intake.act('sara.senior', child, 'separation', { ...REASONS, parent: mother.caseRef });
    await intake.act('olga.officer', child, 'withdrawal', { by: 'authority', ...REASONS });
    for (const file of [mother, uncle]) await intake.act('sara.senior', file, 'separation', REASONS);
    for (const file of [mother, uncle]) await isAssessed(file);
    expect([await guarded(mother), await guarded(uncle)]).toEqual([['child-stays'], []]);
    await intake.act('olga.officer', child, 'closing', { reason: 'withdrawn', explanation: REASONS.reasons });
    await intake.act('sara.senior', mother, 'separation', REASONS);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('a child whose named parent has died keeps the other adult back until a parent is named anew', async () => {
    const [mother, child, father] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await isWithParent(child);
    await names(child, father);
    await intake.act('olga.officer', father, 'closing', { reason: 'death', explanation: REASONS.reasons });
    for (const file of [mother, child]) await intake.act('sara.senior', file, 'separation', REASONS);
    await isKeptFor(mother, 'child-stays');
    await names(child, mother);
    for (const file of [mother, child]) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('a child whose named parent has left without it keeps the other adult back until a parent is named anew', async () => {
    const [mother, child, father] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await isWithParent(child);
    await names(child, father);
    const removed = { by: 'police', knownThrough: 'representative', account: 'Put on a plane in the night.' };
    expect((await intake.act('olga.officer', father, 'departure-outside', removed, {})).status).toBe(200);
    expect([await guarded(mother), codes((await depart(mother)).body)]).toEqual([['G-14'], [child.caseRef]]);
    await names(child, mother);
    for (const file of [mother, child]) expect((await depart(file)).body).toMatchObject({ state: 'departed' });
  });

  test('in an upgrade a mother who has checked in can still be named, and older replicas find what they ask for', async () => {
    const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    await depart(mother);
    await isWithParent(child);
    await isKeptFor(child, 'without-parent');
    const { adults } = (await intake.get('sara.senior', `/api/returns/${child.caseRef}`)).body.party;
    expect(adults).toMatchObject([{ caseRef: mother.caseRef, state: 'departed' }]);
    await names(child, mother);
    expect((await depart(child)).body).toMatchObject({ state: 'departed' });
    expect((await intake.acts.query('SELECT is_replaced_case($1) AS is', [mother.returnId])).rows).toEqual([{ is: false }]);
  });

  test('a senior officer alone is shown who can be named as the parent, and whoever may be a minor is none', async () => {
    const partyId = await family();
    const [mother, sister, child] = [
      await intake.given({ partyId }),
      await intake.given({ partyId, child: true }),
      await intake.given({ partyId }),
    ];
    await says(child, { childSituation: 'with-parent', ageBand: '12-15' });
    await says(mother, { ageBand: '21-29', gender: 'feminine' });
    await says(sister, { ageBand: '30-59' }); // as her passport has it; her age is in doubt
    const shown = async (user: DemoUserName, { caseRef }: CaseFile) =>
      (await intake.get(user, `/api/returns/${caseRef}`)).body.party.adults;
    expect(await shown('sara.senior', child)).toEqual([
      { caseRef: mother.caseRef, state: expect.any(String), ageBand: '21-29', gender: 'feminine' },
    ]);
    expect([await shown('olga.officer', child), await shown('sara.senior', mother)]).toEqual([undefined, expect.any(Array)]);
    expect((await intake.outside.query('SELECT is_parent_in_doubt($1) AS is', [child.returnId])).rows).toEqual([{ is: true }]);
  });

  test.each([
    ['she is stopped', (mother: CaseFile) => intake.act('mona.monitor', mother, 'stop', { reasons: 'She is not at the gate.' }, {})],
    [
      'she asks for asylum',
      async (mother: CaseFile) => {
        const { returnId } = mother;
        await revise(intake.acts, returnId, 2);
        const asks = `UPDATE return_revision SET facts = facts || '{"asylumStatus": "wishes-to-claim"}' WHERE return_id = $1 AND revision = 2`;
        await intake.outside.query(asks, [returnId]);
        await intake.acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [returnId]);
        await addReview(intake.projections, mother, { revision: 2, version: 2 });
      },
    ],
    [
      'the child is put on a later flight',
      async (_: CaseFile, { caseRef, returnId }: CaseFile) => {
        const { rows } = await intake.outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [returnId]);
        const later = { legs: legs(travelDay, '19:00', '23:00'), returns: [caseRef], reason: 'The child missed the flight.' };
        const moved = await intake.send('patch', 'olga.officer', `/api/journeys/${rows[0].journey_id as string}`, later, { revision: 1 });
        expect(moved.status).toBe(200);
        await intake.clock.advance({ hours: 9 });
      },
    ],
  ])('a mother who has checked in is no parent on board once %s', async (_, happens) => {
    const [mother, child] = await withMother();
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
    await happens(mother, child);
    expect((await depart(child)).body).toMatchObject({
      obstacles: expect.arrayContaining([expect.objectContaining({ code: 'without-parent' })]),
    });
    expect(await guarded(child)).toContain('without-parent');
  });

  /** Gives the person of the second file the passport number of the first. */
  const sharesNumber = (one: CaseFile, other: CaseFile) =>
    intake.outside.query(
      `INSERT INTO person_token (token, return_id, person_ref, identifying)
       SELECT t.token, $2, n.person_ref, true FROM person_token t, person n WHERE t.return_id = $1 AND t.identifying AND n.return_id = $2 LIMIT 1`,
      [one.returnId, other.returnId],
    );
  async function givenUp(file: CaseFile): Promise<void> {
    await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', ...REASONS });
    expect((await intake.act('olga.officer', file, 'closing', { reason: 'withdrawn', explanation: REASONS.reasons })).status).toBe(200);
  }
  async function somebodyOf(given: Given): Promise<CaseFile> {
    await becomes(intake.acts, OLGA);
    const file = await intake.given(given);
    await addPerson(intake.acts, file);
    return file;
  }

  test('G-14: whoever has another file in the family is not left behind by the one that was closed', async () => {
    const [mother, child, before] = (await givenTravellers(3, { partyId: await family() })) as [CaseFile, CaseFile, CaseFile];
    await sharesNumber(child, before);
    await givenUp(before);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14: a closed file is not replaced by one that lacks its companion', async () => {
    const partyId = await family();
    const mother = await givenTraveller({ partyId });
    const before = await somebodyOf({ partyId });
    await sharesNumber(mother, before);
    await addPerson(intake.acts, before);
    await givenUp(before);
    expect(await guarded(mother)).toContain('G-14');
  });

  test('G-12: the lawyer on her other file is told too', async () => {
    const file = await givenTraveller({}, { notified: { ...NOTIFIED, told: ['person'] } });
    const before = await somebodyOf({});
    await intake.act('olga.officer', before, 'access', { userId: 'https://id.example|hers', role: 'representative' }, {});
    await givenUp(before);
    await sharesNumber(file, before);
    expect(codes((await depart(file)).body)).toContain('not-told');
  });

  test('G-14: a child on her passport is not she, nor is a husband under the same number', async () => {
    const partyId = await family();
    const mother = await givenTraveller({ partyId });
    const [child, husband] = [await somebodyOf({ partyId, child: true }), await somebodyOf({ partyId })];
    await intake.outside.query(
      'INSERT INTO person_token (token, return_id, person_ref, identifying) SELECT 1, return_id, person_ref, false FROM person WHERE return_id = $1',
      [husband.returnId],
    );
    for (const file of [child, husband]) {
      await givenUp(file);
      await sharesNumber(mother, file);
    }
    expect(new Set(codes((await depart(mother)).body))).toEqual(new Set([child.caseRef, husband.caseRef]));
    expect(await guarded(mother)).toEqual(['G-14']);
  });

  test.each([false, true])('SG-27 is asked for the child of her other file; that one was taken out of the family: %s', async (isOut) => {
    const [mother, partyId] = [await givenTraveller(), await family()];
    const [before, child] = [await somebodyOf({ partyId }), await somebodyOf({ partyId, child: true })];
    const removal = { remove: before.caseRef, ...HEARD };
    if (isOut) expect((await intake.act('sara.senior', child, 'family/removal', removal)).status).toBe(200);
    await givenUp(before);
    await sharesNumber(mother, before);
    expect(codes((await depart(mother)).body)).toContain('child-left-behind');
    expect(await guarded(mother)).toContain('child-left-behind');
    if (isOut) await isAssessed(mother);
    else {
      const anew = await somebodyOf({ child: true });
      await sharesNumber(child, anew);
      await intake.act('olga.officer', mother, 'family', { with: anew.caseRef, ...REASONS }, {});
    }
    expect(codes((await depart(mother)).body)).not.toContain('child-left-behind');
    expect((await intake.outside.query('SELECT leaves_child_of_former_family($1) AS is', [mother.returnId])).rows).toEqual([{ is: false }]);
  });

  test('G-14: a separation covers nobody who came into the family after it', async () => {
    const partyId = await family();
    const [mother, brother] = (await givenTravellers(2, { partyId })) as [CaseFile, CaseFile];
    await intake.act('mona.monitor', brother, 'stop', { reasons: 'He is ill.' }, {});
    expect((await intake.act('sara.senior', mother, 'separation', REASONS)).status).toBe(200);
    await becomes(intake.acts, OLGA);
    const daughter = await intake.given({ partyId });
    await intake.outside.query('UPDATE planned_return SET registered_at = guard_now() WHERE return_id = $1', [daughter.returnId]);
    expect(codes((await depart(mother)).body)).toEqual([daughter.caseRef]);
    const { rows } = await intake.outside.query('SELECT party_obstacles($1, guard_now()) AS cleared', [mother.returnId]);
    expect(rows).toEqual([{ cleared: ['G-14'] }]);
    expect((await intake.act('sara.senior', mother, 'separation', REASONS)).status).toBe(200);
    expect((await depart(mother)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14: returns that are found to belong together are tied, and a separation decided before covers nobody who joins', async () => {
    const [mother, daughter, son] = (await givenTravellers(3)) as [CaseFile, CaseFile, CaseFile];
    const tie = (one: CaseFile, other: Pick<CaseFile, 'caseRef'>, by: DemoUserName = 'olga.officer') =>
      intake.act(by, one, 'family', { with: other.caseRef, ...REASONS }, {});
    for (const child of [daughter, son]) await intake.act('mona.monitor', child, 'stop', { reasons: 'The child is ill.' }, {});
    expect((await tie(mother, daughter, 'oskar.officer')).status).toBe(404);
    expect((await tie(mother, { caseRef: randomUUID() })).status).toBe(404);
    expect((await tie(mother, mother)).body.errors).toMatchObject([{ pointer: '#/with', rule: 'party' }]);
    expect((await tie(mother, daughter)).body).toMatchObject({ caseRef: mother.caseRef, state: 'approved' });
    expect((await tie(daughter, mother)).status).toBe(422);
    expect(await intake.count('act', daughter, `kind = 'tie-family'`)).toBe(1);
    expect(codes((await depart(mother)).body)).toEqual([daughter.caseRef]);
    await intake.act('sara.senior', mother, 'separation', REASONS);
    await intake.clock.advance({ minutes: 1 });
    const written = { ...REASONS, ...(await intake.read('sara.senior', mother)) };
    expect((await tie(son, mother)).status).toBe(200);
    expect((await intake.act('sara.senior', mother, 'separation', written)).status).toBe(412);
    expect(codes((await depart(mother)).body)).toEqual([son.caseRef]);
  });

  describe('an adult who is taken out of the family', () => {
    const HEARD = { guardianHeard: 'In person, minutes on file.' };
    const untie = (hers: CaseFile, { caseRef }: CaseFile, more: object = {}, by: DemoUserName = 'sara.senior') =>
      intake.act(by, hers, 'family/removal', { remove: caseRef, ...REASONS, ...more });
    const history = async ({ caseRef }: CaseFile) => (await intake.get('mona.monitor', `/api/returns/${caseRef}/timeline`)).body.entries;
    const alerts = ({ caseRef }: CaseFile) => intake.notification.neighbour.of(AttentionRaised, caseRef);

    test('is halted without a word of why, halts her no more, is nobody’s parent, and is tied again by a senior officer only', async () => {
      const [hers, child, his] = (await givenTravellers(3, { partyId: await family() }, { aboard: 2, rechecks: [] })) as [
        CaseFile,
        CaseFile,
        CaseFile,
      ];
      await isWithParent(child);
      await names(child, his);
      expect((await untie(hers, his, {}, 'olga.officer')).status).toBe(403);
      expect((await untie(hers, his)).body).toMatchObject({ state: 'suspended' });
      expect([await intake.stateOf(child), await intake.stateOf(his)]).toEqual(['suspended', 'suspended']);
      const before = await history(his);
      expect(JSON.stringify(before)).not.toMatch(new RegExp(`untie|${hers.caseRef}|${REASONS.reasons}`));
      for (const file of [hers, his])
        expect(await intake.alert('AL-37', file)).toMatchObject({ reasons: ['family-untied'], audience: [{ role: 'monitor' }] });
      expect(await history(hers)).toContainEqual(expect.objectContaining({ kind: 'untie-family', ...REASONS }));
      const asked = 'SELECT is_parent_in_doubt($1) AS doubt, ARRAY(SELECT related_cases($2)) AS related';
      expect((await intake.outside.query(asked, [child.returnId, his.returnId])).rows).toEqual([{ doubt: true, related: [] }]);

      const missing = (file: CaseFile) => intake.act('olga.officer', file, 'stop', { cause: 'person-missing', ...REASONS }, {});
      await missing(hers);
      expect(await history(his)).toEqual(before);
      await missing(his);
      expect(await intake.count('stop', hers, `cause = 'not-safe'`)).toBe(1);

      const tie = (by: DemoUserName) => intake.act(by, his, 'family', { with: hers.caseRef, ...REASONS }, {});
      expect((await tie('olga.officer')).body).toMatchObject({ type: '/problems/senior-required' });
      expect((await tie('selim.senior')).status).toBe(200);
      await until(() => alerts(hers).some(({ reasons }) => String(reasons) === 'family-tied-again'));
    });

    test('is no child, and leaves none behind more easily than by a separation', async () => {
      const partyId = await family();
      const mother = await givenTraveller({ partyId });
      const [child, unknown] = [await intake.given({ partyId, child: true }), await intake.given({ partyId, review: false })];
      for (const other of [mother, child, unknown])
        expect((await untie(mother, other, HEARD)).body.errors).toMatchObject([{ pointer: '#/remove' }]);
      expect((await untie(child, mother)).body.errors).toMatchObject([{ rule: 'guardian-heard' }]);
      expect((await untie(child, mother, HEARD)).status).toBe(200);
      expect(codes((await depart(mother)).body)).toContain('child-left-behind');
      expect(await guarded(mother)).toContain('child-left-behind');
      await isAssessed(mother);
      expect(await guarded(mother)).not.toContain('child-left-behind');
    });

    test.each([
      ['a child joins him', { persons: [{ role: 'principal' }, { role: 'accompanying', relation: 'child', ageBand: '0-11' }] }],
      [
        'somebody of no known age joins him, and again when that proves a child',
        { persons: [{ role: 'principal' }, { role: 'accompanying', relation: 'child' }] },
      ],
      ['he may be a child himself', { facts: { ageInDoubt: 'yes' } }],
    ])('is halted once more when %s', async (_, change) => {
      const hers = await intake.given();
      const { caseRef } = (await intake.post('olga.officer', '/api/returns', { persons: [{ ageBand: '21-29' }] })).body;
      const { rows } = await intake.outside.query('SELECT return_id FROM planned_return WHERE case_ref = $1', [caseRef]);
      const his = { ...hers, caseRef, returnId: rows[0].return_id };
      await addReview(intake.projections, his, {});
      await intake.act('olga.officer', hers, 'family', { with: caseRef, ...REASONS }, {});
      expect((await untie(hers, his)).status).toBe(200);
      expect((await intake.act('selim.senior', his, 'stop/end', REASONS)).status).toBe(200);
      const path = `/api/returns/${his.caseRef}`;
      const stopsAfter = async (revision: number, body: object) => {
        expect((await intake.send('patch', 'olga.officer', path, body, { revision })).status).toBe(200);
        return intake.count('stop', his);
      };
      expect(await stopsAfter(1, { facts: { destinationCountry: 'NG' } })).toBe(1);
      expect(await stopsAfter(2, change)).toBe(2);
      expect((await intake.get('olga.officer', path)).body).toMatchObject({ halts: ['not-safe'], state: await intake.stateOf(his) });
      expect(await stopsAfter(3, { facts: { destinationCountry: 'GH' } })).toBe(2);
      expect(await intake.count('stop', hers)).toBe(1);
      const [principal, along] = (await intake.get('olga.officer', path)).body.persons;
      if (along?.ageBand !== 'unknown') return;
      const proven = { personRef: along.personRef, role: 'accompanying', relation: 'child', ageBand: '0-11' };
      expect(await stopsAfter(4, { persons: [{ personRef: principal.personRef, role: 'principal' }, proven] })).toBe(3);
    });

    test('is taken off their journey first; once they are on the way, people are called', async () => {
      const [adult, child] = await withMother();
      expect((await untie(child, adult)).body).toMatchObject({ status: 409, type: '/problems/shared-journey' });
      for (const file of [adult, child]) await depart(file);
      expect((await untie(child, adult)).body).toMatchObject({ state: 'departed' });
      expect(await calledFor(0, child, adult)).toEqual([['AL-36:not-safe', 'AL-36:without-parent'], ['AL-36:not-safe']]);
    });
  });

  test('G-14: a child whose return was given up before anybody knew of her mother is tied to her all the same', async () => {
    const [mother, child] = (await givenTravellers(2)) as [CaseFile, CaseFile];
    await intake.act('olga.officer', child, 'withdrawal', { by: 'authority', ...REASONS });
    expect((await intake.act('olga.officer', mother, 'family', { with: child.caseRef, ...REASONS }, {})).status).toBe(200);
    expect(codes((await depart(mother)).body)).toEqual([child.caseRef]);
  });

  test('G-14: a separation between adults holds no more when one turns out to be a child', async () => {
    const [one, other] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
    await intake.act('mona.monitor', other, 'stop', { reasons: 'She looks much younger.' }, {});
    expect((await intake.act('sara.senior', one, 'separation', REASONS)).status).toBe(200);
    await addReview(intake.projections, other, { version: 2, child: true });
    expect(codes((await depart(one)).body)).toEqual([other.caseRef]);
    await intake.act('sara.senior', one, 'separation', { ...REASONS, guardianHeard: 'In person, minutes on file.' });
    await isAssessed(one);
    expect((await depart(one)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14: companions are no family: one leaves without the other, and nobody is separated, named a parent or taken out', async () => {
    const [one, other] = (await givenTravellers(2, { partyId: await family('companions') }, { aboard: 1 })) as [CaseFile, CaseFile];
    for (const [path, body] of [
      ['family/removal', { remove: other.caseRef }],
      ['separation', { parent: other.caseRef }],
    ] as const)
      expect((await intake.act('sara.senior', one, path, { ...REASONS, ...body })).body).toMatchObject({ type: '/problems/no-family' });
    expect((await depart(one)).body).toMatchObject({ state: 'departed' });
  });

  test('G-14: a separation that concerns a child says how the guardian was heard', async () => {
    const [one] = (await givenTravellers(1, { partyId: await family(), child: true }, { second: true })) as [CaseFile];
    const silent = await intake.act('sara.senior', one, 'separation', REASONS);
    expect([silent.status, silent.body.errors[0].rule]).toEqual([422, 'guardian-heard']);
    for (const guardianHeard of [null, '   ', '...']) {
      const { status, body } = await intake.act('sara.senior', one, 'separation', { ...REASONS, guardianHeard });
      expect([status, body.errors[0].pointer]).toEqual([422, '#/guardianHeard']);
    }
    expect((await intake.act('sara.senior', one, 'separation', { ...REASONS, guardianHeard: 'In person, minutes on file.' })).status).toBe(
      200,
    );
    const alone = await intake.given();
    expect((await intake.act('sara.senior', alone, 'separation', REASONS)).body).toMatchObject({ type: '/problems/no-family' });
  });
});

describe('at the same moment', () => {
  test('a double click departs once; an objection that races it never ends beside a cleared departure that came later', async () => {
    const files = await givenTravellers(6);
    for (const [index, file] of files.entries()) {
      const key = randomUUID();
      const [one, two, objection] = await Promise.all([
        intake.act('olga.officer', file, 'departure', {}, { revision: 1, key }),
        intake.act('olga.officer', file, 'departure', {}, { revision: 1, key }),
        new Promise((resolve) => setTimeout(resolve, index * 2)).then(() =>
          intake.act('mona.monitor', file, 'objections', { grounds: 'Hold this until we have spoken.' }, {}),
        ),
      ]);
      const departed = await intake.count('departure', file);
      expect(departed).toBe(one.status === 200 ? 1 : 0);
      if (one.status === 200) expect(one.body).toEqual(two.body);
      // Whoever came second saw the first: an objection after the departure is too late, a departure after the objection refused.
      expect(objection.status).toBe(departed === 1 ? 409 : 201);
      expect(await intake.stateOf(file)).toBe(departed === 1 ? 'departed' : 'suspended');
    }
  });
});

describe('what happens on the way', () => {
  test.each(['stop', 'person-missing'])(
    '%s comes too late for the guard, and calls people; again when its end is undone',
    async (cause) => {
      const file = await givenTraveller();
      await depart(file);
      await intake.act('mona.monitor', file, 'stop', { cause, reasons: 'Her lawyer has just telephoned about her.' }, {});
      expect(await intake.alert('AL-36', file)).toMatchObject({ severity: 'critical', reasons: ['G-08'] });
      const { actId } = (await intake.act('selim.senior', file, 'stop/end', REASONS)).body;
      const back = { actId, reason: 'wrong-case', explanation: 'It was another order that the court lifted.' };
      expect((await intake.act('selim.senior', file, 'retraction', back, {})).body).toMatchObject({ state: 'departed' });
      const calls = () => intake.notification.neighbour.of(AttentionRaised, file.caseRef).filter(({ code }) => code === 'AL-36');
      await until(() => new Set(calls().map(({ dedupeKey }) => dedupeKey)).size === 2);
    },
  );

  test('a partner is barred while she is on the way: turned back, she does not leave on its papers a second time', async () => {
    const file = await givenTraveller();
    await depart(file);
    await addPaper(intake, file, 'EV-04');
    await intake.outside.query(`UPDATE evidence SET issuer_role = 'partner' WHERE return_id = $1`, [file.returnId]);
    const { journeyId } = (
      await intake.outside.query('SELECT journey_id AS "journeyId" FROM journey_return WHERE return_id = $1', [file.returnId])
    ).rows[0];
    const bar = messageOf(BarsChanged, { caseRef: file.caseRef, organisations: ['ngo-harbour'], at: intake.clock.now().toISOString() });
    await intake.app.get(SupportService).barsChanged([received(bar)]);
    expect(await intake.stateOf(file)).toBe('departed');
    // Nobody holds her at the gate for it, so her child may board with her.
    expect((await intake.outside.query('SELECT has_boarded($1, $2) AS aboard', [file.returnId, journeyId])).rows).toEqual([
      { aboard: true },
    ]);
    await intake.act('olga.officer', file, 'turned-back', REASONS, {});
    expect(codes((await intake.act('sara.senior', file, 'reconfirmation', REASONS, { revision: 2 })).body)).toContain('papers-in-doubt');
  });

  test.each(['departure-aborted', 'turned-back', 'entry-refused'] as const)(
    '%s: the case is suspended until somebody re-confirms',
    async (event) => {
      const file = await givenTraveller();
      await depart(file);
      expect((await intake.act('olga.officer', file, event, { reasons: 'Came back.' }, {})).body).toMatchObject({ state: 'suspended' });
      expect(await intake.heard(intake.partner, ReturnSuspended, file)).toBeDefined();
      expect((await intake.act('olga.officer', file, event, { reasons: 'Again.' }, {})).body).toMatchObject({
        type: '/problems/not-travelling',
      });
      expect(codes((await depart(file)).body)).toContain('not-approved');
      await intake.clock.advance({ minutes: 1 });
      const revision = event === 'entry-refused' ? await addPaper(intake, file, 'EV-28') : 1;
      const then = async (path: string, body: object = {}) => (await intake.act('omar.officer', file, path, body, { revision })).body;
      expect(await then('reconfirmation', REASONS)).toMatchObject({ state: 'approved' });
      // What was asked before she would not board says nothing about boarding now.
      expect(codes(await then('departure'))).toEqual([...KINDS]);
      await intake.clock.advance({ minutes: 1 });
      for (const kind of KINDS) await then('rechecks', { kind, outcome: 'holds' });
      expect(await then('departure')).toMatchObject({ state: 'departed' });
    },
  );

  test('G-11: who would not board is asked again, also where that is dated to the minute in which she was last asked', async () => {
    const file = await givenTraveller({}, { rechecks: [] });
    const happenedAt = new Date(intake.clock.now().getTime() - 1_000).toISOString();
    for (const kind of KINDS) await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' });
    await depart(file);
    await intake.act('olga.officer', file, 'departure-aborted', { reasons: 'She would not board.', happenedAt }, {});
    expect((await intake.act('omar.officer', file, 'reconfirmation', REASONS)).body).toMatchObject({ state: 'approved' });
    const { rows } = await intake.outside.query('SELECT recheck_obstacles($1, guard_now()) AS open', [file.returnId]);
    expect([codes((await depart(file)).body), rows[0].open]).toEqual([[...KINDS], ['G-11']]);
  });

  test('diverted: still on the way, T-10 starts again and the partner is told', async () => {
    const file = await givenTraveller();
    await depart(file);
    const late = new Date(intake.clock.now().getTime() + 20 * 3_600_000).toISOString();
    const body = { reasons: 'Weather.', place: 'ACC', scheduledArrivalAt: late };
    const mistyped = await intake.act('olga.officer', file, 'diverted', { ...body, scheduledArrivalAt: yearsAhead() }, {});
    expect([mistyped.status, mistyped.body.errors]).toMatchObject([422, JOURNEY_TOO_LONG]);
    const { body: diverted } = await intake.act('olga.officer', file, 'diverted', body, {});
    expect(diverted).toMatchObject({ state: 'departed' });
    expect(await intake.alert('AL-27', file)).toMatchObject({ severity: 'critical', reasons: ['diverted'] });
    const { entries } = (await intake.get('mona.monitor', `/api/returns/${file.caseRef}/timeline`)).body;
    expect(entries.find(({ id }: { id: string }) => id === diverted.actId)).toMatchObject({ reasons: null, changed: { place: 'ACC' } });
    expect(await intake.count('act', file, `payload::text LIKE '%ACC%'`)).toBe(0);
    await until(() =>
      intake.partner.neighbour.of(ReturnDeparted, file.caseRef).some((departed) => departed['scheduledArrivalAt'] === late),
    );
    const versions = intake.partner.neighbour.of(ReturnDeparted, file.caseRef).map(({ version }) => version as number);
    expect(versions[1]).toBeGreaterThan(versions[0]!);
  });

  test.each(['met', 'turned-back', 'retraction'])('AL-27: where to meet who was removed, or diverted, is asked until: %s', async (end) => {
    const file = await givenTraveller();
    const { body } = await intake.act(
      'olga.officer',
      file,
      'departure-outside',
      { by: 'police', knownThrough: 'carrier', account: 'Put on the plane.' },
      {},
    );
    await intake.act('olga.officer', file, 'diverted', { ...REASONS, place: 'ACC', scheduledArrivalAt: `${travelDay}T23:00:00Z` }, {});
    const met = { caseRef: file.caseRef, version: 1, partnerId: randomUUID(), at: intake.clock.now().toISOString() };
    const said = end === 'retraction' ? { actId: body.actId, reason: 'wrong-case', explanation: REASONS.reasons } : REASONS;
    if (end === 'met') await intake.partner.say(messageOf(ArrivalConfirmed, { ...met, condition: 'safe', handoverAccepted: true }));
    else await intake.act('sara.senior', file, end, said, {});
    const keys = (of: string): string[] =>
      intake.notification.neighbour.events
        .flatMap(({ type, data }) => (type === of ? [String(data['dedupeKey'])] : []))
        .filter((key) => key.startsWith('AL-27') && key.endsWith(file.caseRef))
        .sort();
    await until(() => keys(AttentionCleared.type).length === 2);
    expect(keys(AttentionCleared.type)).toEqual(keys(AttentionRaised.type));
  });

  test('T-10: a diversion that is entered after a later one does not make the partner wait for an hour that is void', async () => {
    const file = await givenTraveller();
    await depart(file);
    await intake.clock.advance({ hours: 5 });
    const at = (hour: string): string => `${travelDay}T${hour}:00:00.000Z`;
    const diverted = (happenedAt: string, scheduledArrivalAt: string) =>
      intake.act('olga.officer', file, 'diverted', { reasons: 'Weather.', place: 'ACC', happenedAt, scheduledArrivalAt }, {});
    await diverted(at('14'), at('18'));
    expect((await diverted(at('12'), at('23'))).status).toBe(200);
    expect((await diverted(at('14'), at('09'))).body.errors).toMatchObject([{ pointer: '#/scheduledArrivalAt', rule: 'after-departure' }]);
    await diverted(at('15'), at('19'));
    const awaited = () => intake.partner.neighbour.of(ReturnDeparted, file.caseRef).map((departed) => departed['scheduledArrivalAt']);
    await until(() => awaited().includes(at('19')));
    expect(awaited().sort()).toEqual(['17', '18', '19'].map(at));
  });

  test('a departure that the partner never learned of: intake asks where the person is (AL-17) until somebody has met them', async () => {
    const file = await givenTraveller();
    await depart(file); // arrives after seven hours, and nobody answers: as if the message had been lost
    await intake.clock.advance({ hours: 20 });
    const alert = await intake.alert('AL-17', file);
    expect(alert).toMatchObject({ severity: 'critical', dedupeKey: `AL-17:${file.caseRef}`, reasons: ['T-10'] });
    const at = intake.clock.now().toISOString();
    const met = { caseRef: file.caseRef, version: 1, partnerId: randomUUID(), at, condition: 'safe', handoverAccepted: true } as const;
    await intake.partner.say(messageOf(ArrivalConfirmed, met));
    await until(() =>
      intake.notification.neighbour.events.some(
        ({ type, data }) => type === AttentionCleared.type && data['dedupeKey'] === alert['dedupeKey'],
      ),
    );
  });

  test('AL-36: a court order that is filed as a paper calls people as the fact does', async () => {
    const file = await givenTraveller();
    await depart(file);
    const order = { kind: 'EV-10', issuerRole: 'lawyer', outcome: 'adverse', basis: 'shown', validFrom: travelDay };
    expect((await intake.act('olga.officer', file, 'evidence', { evidence: [order] }, {})).status).toBe(201);
    expect(await intake.alert('AL-36', file)).toMatchObject({ severity: 'critical', reasons: ['EV-10'] });
  });

  test('AL-36: threats that happened again on the way call people as the first did', async () => {
    const file = await givenTraveller();
    await depart(file);
    await revise(intake.acts, file.returnId, 2, { facts: { threatsReceived: 'yes' } });
    await intake.acts.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    const again = { happenedAgain: ['threatsReceived'] };
    expect((await intake.send('patch', 'olga.officer', `/api/returns/${file.caseRef}`, again, { revision: 2 })).status).toBe(200);
    expect(await intake.alert('AL-36', file)).toMatchObject({ reasons: ['new-warning'] });
  });

  test('AL-36: the file is moved to another country while she is on the way, and nobody closes it as transferred meanwhile', async () => {
    const file = await givenTraveller();
    await depart(file);
    const closing = await intake.act('selim.senior', file, 'closing', { reason: 'transferred', explanation: REASONS.reasons });
    expect(closing.body).toMatchObject({ type: '/problems/not-closable', refusals: ['not-from-this-state'] });
    const facts = { destinationCountry: 'GH', destinationRegion: 'GH-AA' };
    expect((await intake.send('patch', 'olga.officer', `/api/returns/${file.caseRef}`, { facts }, { revision: 1 })).status).toBe(200);
    expect(await intake.alert('AL-36', file)).toMatchObject({ reasons: ['another-destination'] });
  });

  test('AL-16: whoever is put on a return that has left was never cleared', async () => {
    const file = await givenTraveller();
    await intake.outside.query(
      `UPDATE return_revision SET persons = (SELECT jsonb_agg(jsonb_build_object('personRef', person_ref, 'role', role, 'ageBand', '30-59'))
                                               FROM person WHERE return_id = $1) WHERE return_id = $1`,
      [file.returnId],
    );
    await depart(file);
    const identity = { names: [{ given: 'Ada', family: 'Okoro' }], birthDate: `${String(Number(travelDay.slice(0, 4)) - 8)}-03-04` };
    const persons = [{ role: 'principal' }, { role: 'accompanying', relation: 'child', identity }];
    const revised = await intake.send('patch', 'olga.officer', `/api/returns/${file.caseRef}`, { persons }, { revision: 1 });
    expect(revised.body).toMatchObject({ state: 'departed' });
    expect(await intake.alert('AL-16', file)).toMatchObject({ severity: 'critical', reasons: ['joined-after-departure'] });
  });

  test('after the arrival nothing turns back', async () => {
    const file = await givenTraveller();
    await depart(file);
    // A promise past its validity covers nothing, and its partner still leads: all that is missing here is the person's own word.
    await intake.outside.query('UPDATE support_confirmation SET valid_until = $2 WHERE return_id = $1', [
      file.returnId,
      intake.clock.now(),
    ]);
    const handover = await intake.get('carla.coordinator', `/api/returns/${file.caseRef}/handover`);
    expect([handover.status, handover.body.reasons]).toEqual([409, ['CN-02']]);
    await intake.clock.advance({ hours: 8 });
    const at = intake.clock.now().toISOString();
    await intake.partner.say(
      messageOf(ArrivalConfirmed, {
        caseRef: file.caseRef,
        version: 1,
        partnerId: randomUUID(),
        at,
        condition: 'safe',
        handoverAccepted: true,
      }),
    );
    await until(async () => (await intake.stateOf(file)) === 'arrived');
    expect((await intake.act('olga.officer', file, 'turned-back', { reasons: 'Mistake.' }, {})).body).toMatchObject({
      type: '/problems/already-arrived',
    });
  });

  test('a departure that did not happen is taken back by a senior officer; the approval is re-confirmed first', async () => {
    const file = await givenTraveller();
    const departed = await depart(file);
    const retraction = { actId: departed.body.actId, reason: 'wrong-case', explanation: 'Another person of the same flight was meant.' };
    expect((await intake.act('olga.officer', file, 'retraction', retraction, {})).body).toMatchObject({
      type: '/problems/senior-required',
    });
    expect((await intake.act('sara.senior', file, 'retraction', retraction, {})).body).toMatchObject({ state: 'suspended' });
    expect(codes((await depart(file)).body)).toContain('not-approved');
  });

  test('AL-16: a departure that is taken back although the partner has met the person ends her visits, and never silently', async () => {
    const file = await givenTraveller();
    const { actId } = (await depart(file)).body;
    await intake.clock.advance({ hours: 8 });
    const met = { caseRef: file.caseRef, version: 1, partnerId: randomUUID(), at: intake.clock.now().toISOString() };
    await intake.partner.say(messageOf(ArrivalConfirmed, { ...met, condition: 'concern', handoverAccepted: true }));
    await until(async () => (await intake.stateOf(file)) === 'arrived');
    await intake.act('sara.senior', file, 'retraction', { actId, reason: 'wrong-case', explanation: REASONS.reasons }, {});
    expect(await intake.alert('AL-16', file)).toMatchObject({ severity: 'critical', reasons: ['arrived-without-departure'] });
  });
});

describe('no alarm is lost', () => {
  test('AL-40: to the word of one officer, once she may have left', async () => {
    const files = await givenTravellers(4);
    const [removed, aborted, diverted, booked] = files as [CaseFile, CaseFile, CaseFile, CaseFile];
    for (const file of [aborted, diverted]) await depart(file);
    await intake.clock.advance({ hours: 2 });
    await intake.act(
      'olga.officer',
      removed,
      'departure-outside',
      { by: 'police', knownThrough: 'carrier', account: 'Put on the plane.' },
      {},
    );
    await intake.act('olga.officer', aborted, 'departure-aborted', REASONS, {});
    await intake.act('olga.officer', diverted, 'diverted', { ...REASONS, place: 'ACC', scheduledArrivalAt: `${travelDay}T23:00:00Z` }, {});
    const { rows } = await intake.outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [booked.returnId]);
    await intake.send('delete', 'olga.officer', `/api/journeys/${String(rows[0].journey_id)}`, { reason: 'Over.' }, { revision: 1 });
    expect(await intake.alert('AL-40', booked)).toMatchObject({ audience: [{ role: 'monitor' }] });
    const told = files.map(({ caseRef }) =>
      intake.notification.neighbour.of(AttentionRaised, caseRef).flatMap(({ code, reasons }) => (code === 'AL-40' ? reasons : [])),
    );
    expect(told).toEqual([[], ['departure-undone'], ['arrival-put-off'], ['booking-undone']]);
  });

  test('AL-17: to a journey that is over with no departure on record, until that is recorded or another is planned', async () => {
    const [removed, rebooked, back] = (await givenTravellers(3)) as [CaseFile, CaseFile, CaseFile];
    await depart(back);
    await intake.act('olga.officer', back, 'departure-aborted', REASONS, {});
    const calledFor = (file: CaseFile) => intake.count('planned_return', file, `'AL-17:unrecorded' = ANY (attention)`);
    await intake.clock.moveTo(new Date(`${travelDay}T18:00:00Z`));
    await until(async () => {
      await intake.app.get(DueService).deriveDue(new Portions());
      return (await calledFor(removed)) + (await calledFor(rebooked)) === 2;
    });
    expect(await intake.alert('AL-17', removed)).toMatchObject({ reasons: ['departure-unrecorded'] });
    const outside = { by: 'police', knownThrough: 'representative', account: 'Put on the plane.' };
    await intake.act('olga.officer', removed, 'departure-outside', outside, {});
    await intake.post('olga.officer', '/api/journeys', { legs: legs(shifted(travelDay, 1)), returns: [rebooked.caseRef] });
    expect([await calledFor(removed), await calledFor(rebooked), await calledFor(back)]).toEqual([0, 0, 0]);
    const { rows } = await intake.outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [removed.returnId]);
    await intake.send('delete', 'olga.officer', `/api/journeys/${String(rows[0].journey_id)}`, { reason: 'Over.' }, { revision: 1 });
    await intake.alert('AL-27', back);
    const told = intake.notification.neighbour.of(AttentionRaised, removed.caseRef).filter(({ code }) => code === 'AL-27');
    expect(told.filter(({ reasons }) => !String(reasons).includes('left-unplanned'))).toEqual([]);
  });

  test('where a partner reports danger: whoever has not left does not, and of whoever has, the case says so first', async () => {
    const [here, gone] = (await givenTravellers(2)) as [CaseFile, CaseFile];
    await depart(gone);
    const said = { version: 1, partnerId: randomUUID(), organisation: 'ngo-harbour', safety: 'threatened' as const };
    for (const file of [here, gone]) {
      await intake.partner.say(messageOf(ConcernRaised, { ...said, caseRef: file.caseRef, at: intake.clock.now().toISOString() }));
      await until(async () => (await intake.count('arrival_event', file)) === 1);
    }
    expect(codes((await depart(here)).body)).toContain('not-approved');
    expect((await intake.get('olga.officer', `/api/returns/${gone.caseRef}`)).body.turn.about).toBe('danger-reported');
    expect(await intake.alert('AL-36', gone)).toMatchObject({ reasons: ['not-safe'] });
    await intake.act('olga.officer', gone, 'turned-back', REASONS, {});
    expect(codes((await intake.act('sara.senior', gone, 'reconfirmation', REASONS)).body)).toContain('not-safe');
  });
});

test('a no-show is taken off a journey that has left, and nothing changes for the others on it', async () => {
  const [flown, absent, unrecorded, back] = (await givenTravellers(4)) as [CaseFile, CaseFile, CaseFile, CaseFile];
  const happenedAt = intake.clock.now().toISOString();
  for (const file of [flown, back]) await depart(file);
  await intake.act('olga.officer', back, 'departure-aborted', REASONS, {});
  const { rows } = await intake.outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [flown.returnId]);
  const takeOff = ({ caseRef }: Pick<CaseFile, 'caseRef'>) =>
    intake.send('delete', 'olga.officer', `/api/journeys/${String(rows[0].journey_id)}`, { noShow: caseRef }, { revision: 1 });
  await intake.clock.moveTo(new Date(`${travelDay}T01:00:00Z`));
  expect((await takeOff(absent)).status).toBe(422);
  await intake.clock.moveTo(new Date(`${travelDay}T18:00:00Z`));
  expect((await takeOff({ caseRef: randomUUID() })).status).toBe(422);
  const [refused, taken] = [await takeOff(flown), await takeOff(absent)];
  expect([refused.body.type, taken.status]).toEqual(['/problems/not-before-departure', 200]);
  await intake.alert('AL-27', absent);
  const calledFor = (file: CaseFile) => intake.count('planned_return', file, `'AL-17:unrecorded' = ANY (attention)`);
  expect([await calledFor(absent), await calledFor(unrecorded), await calledFor(back)]).toEqual([0, 1, 0]);
  expect((await depart(unrecorded, { happenedAt })).body).toMatchObject({ state: 'departed' });
  expect(intake.notification.neighbour.of(AttentionRaised, unrecorded.caseRef).map(({ code }) => code)).not.toContain('AL-27');
});

describe('outside clearance', () => {
  test.each([
    ['barely registered', { review: false }],
    ['blocked', { confirmed: null }],
  ] as const)('a case that is %s: recorded, no approval, never silent (AL-16)', async (_, given) => {
    const file = await intake.given(given);
    const outside = await intake.act('olga.officer', file, 'departure-outside', OUTSIDE, {});
    expect(outside.body).toMatchObject({ state: 'departed-outside' });
    expect(await intake.alert('AL-16', file)).toMatchObject({ severity: 'critical' });
    expect(await intake.heard(intake.partner, ReturnDeparted, file)).toMatchObject({ outside: true });
    expect(await intake.count('approval', file)).toBe(0);
    expect((await depart(file)).body).toMatchObject({ type: '/problems/already-departed' });
  });

  test('her lawyer and her guardian are told of it, and nobody who was shown out', async () => {
    const file = await intake.given();
    const account = (name: string, role: string) => ({ userId: `https://id.example|${name}`, role });
    const [former, told] = [account('former', 'representative'), [account('lawyer', 'representative'), account('greta', 'guardian')]];
    for (const each of [former, ...told, account('cora', 'counsellor')]) await intake.act('olga.officer', file, 'access', each, {});
    await intake.act('sara.senior', file, 'access/end', former, {});
    await intake.act('olga.officer', file, 'departure-outside', OUTSIDE, {});
    expect((await intake.alert('AL-16', file))['audience']).toEqual([
      ...[{ role: 'monitor' }, { role: 'authority-head', organisation: 'authority-north' }, { role: 'operator' }],
      ...told.map((each) => ({ role: each.role, account: accountMark(each) })),
    ]);
  });

  test('an ended case is opened again by it', async () => {
    const file = await intake.given();
    await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', reasons: 'No longer planned by anybody.' });
    expect((await intake.act('olga.officer', file, 'departure-outside', OUTSIDE, {})).body).toMatchObject({ state: 'departed-outside' });
  });

  test('days ago, as it became known; not in the future', async () => {
    const file = await intake.given();
    const ago = new Date(intake.clock.now().getTime() - 40 * 86_400_000).toISOString();
    const ahead = new Date(intake.clock.now().getTime() + 86_400_000).toISOString();
    expect((await intake.act('olga.officer', file, 'departure-outside', { ...OUTSIDE, happenedAt: ahead }, {})).status).toBe(422);
    expect((await intake.act('olga.officer', file, 'departure-outside', { ...OUTSIDE, happenedAt: ago }, {})).status).toBe(200);
    const landed = await intake.act('olga.officer', await intake.given(), 'departure-outside', { ...OUTSIDE, scheduledArrivalAt: ago }, {});
    expect(landed.status).toBe(200);
  });

  test.each([
    [0, false],
    [5, true],
    [9_000, false],
  ])('is taken with an arrival %i hours later; T-10 counts from that: %s', async (hours, counts) => {
    const [file, left] = [await intake.given(), intake.clock.now()];
    const scheduledArrivalAt = new Date(left.getTime() + hours * 3_600_000).toISOString();
    const report = { ...OUTSIDE, happenedAt: left.toISOString(), scheduledArrivalAt };
    expect((await intake.act('olga.officer', file, 'departure-outside', report, {})).status).toBe(200);
    expect(await intake.heard(intake.partner, ReturnDeparted, file)).toMatchObject({
      scheduledArrivalAt: counts ? scheduledArrivalAt : null,
    });
  });
});

test('no letter says that a return was approved when its approval fell, and it was closed or the person removed', async () => {
  await intake.clock.moveTo(new Date());
  const ends = [
    ['withdrawal', { by: 'authority', ...REASONS }, { revision: 1 }],
    ['closing', { reason: 'transferred', explanation: REASONS.reasons }, { revision: 1 }],
    ['departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {}],
  ] as const;
  for (const [act, body, how] of ends) {
    const file = await intake.given();
    await intake.act('olga.officer', file, 'decision', APPROVE);
    await intake.act('mona.monitor', file, 'stop', { reasons: 'A court has ordered it.' }, {});
    expect((await intake.act('sara.senior', file, act, body, how)).status).toBe(200);
    const letter = await intake.get('olga.officer', `/api/returns/${file.caseRef}/letter?purpose=safeguard-review`);
    expect(letter.body).toMatchObject({ type: '/problems/nothing-to-tell' });
  }
});

test('that another decision was understood is not recorded of this one; that it was not, is', async () => {
  await intake.clock.moveTo(new Date());
  const file = await intake.given();
  await intake.act('olga.officer', file, 'decision', APPROVE);
  const letter = await intake.get('olga.officer', `/api/returns/${file.caseRef}/letter?purpose=safeguard-review`);
  const tell = async (decidedAt: unknown, understood: boolean) =>
    (await intake.act('olga.officer', file, 'notified', { told: ['person'], language: 'sq', copyHandedOver: true, understood, decidedAt }))
      .status;
  const earlier = '2020-01-01T00:00:00Z';
  expect([await tell(earlier, true), await tell(earlier, false), await tell(letter.body.decidedAt, true)]).toEqual([412, 200, 200]);
});

test('says beforehand when somebody could leave and what is still to be done, and what the letter to the person holds', async () => {
  await intake.clock.moveTo(new Date());
  const file = await intake.given();
  const prospect = async () => (await intake.get('olga.officer', `/api/returns/${file.caseRef}/departure`)).body;
  const letterFor = (user: DemoUserName) => intake.get(user, `/api/returns/${file.caseRef}/letter?purpose=safeguard-review`);
  expect((await letterFor('olga.officer')).body).toMatchObject({ type: '/problems/nothing-to-tell' });
  await intake.act('sara.senior', file, 'decision', APPROVE);
  const before = await prospect();
  expect(before.earliest.holds.map(({ code }: { code: string }) => code)).toContain('T-08');
  expect(codes(before)).toEqual(expect.arrayContaining(['not-told', 'consent', 'no-journey']));
  const letter = (await letterFor('olga.officer')).body;
  expect(letter).toMatchObject({ outcome: 'approved', reasons: [APPROVE.reasons], objectionWorkingDays: 5, suspendedBecause: [] });
  expect(letter).toMatchObject({ openSafeguards: [], receivedBy: { name: 'Invented House' } });
  // By when, as a day: if it were told today, and then as it was told; what the authority has off is not counted, nor taken back later.
  const today = dayOf(intake.clock.now());
  const { lastDay } = daysToObject(intake.clock.now(), 5, USUAL_CALENDAR);
  expect(letter.timeToObject).toEqual({ lastDay, ifToldOn: today, stillToTell: ['person'] });
  const calendar = { timeZone: 'UTC', weekend: [6, 7], holidays: [lastDay] };
  await intake.notification.say(
    messageOf(OrganisationCalendarArranged, { organisation: 'authority-north', calendarVersion: 1, ...calendar }),
  );
  const later = daysToObject(intake.clock.now(), 5, calendar).lastDay;
  await until(async () => (await letterFor('olga.officer')).body.timeToObject.lastDay === later);
  await intake.act('olga.officer', file, 'notified', NOTIFIED);
  await intake.outside.query('DELETE FROM organisation_calendar');
  expect((await letterFor('olga.officer')).body.timeToObject).toEqual({ lastDay: later, ifToldOn: null, stillToTell: [] });
  expect((await letterFor('mona.monitor')).status).toBe(403);
  expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}/letter`)).status).toBe(422); // nobody reads it without a purpose
  await intake.act('mona.monitor', file, 'stop', { reasons: 'Wait.' }, {});
  expect((await letterFor('olga.officer')).body).toMatchObject({ outcome: 'suspended' });
});

test('the letter names no last day to a guardian either before everybody was told who has to be', async () => {
  await intake.clock.moveTo(new Date());
  const file = await intake.given({ child: true });
  for (const [user, role] of [
    ['gabor.guardian', 'guardian'],
    ['rita.representative', 'representative'],
  ] as const) {
    const userId = `${intake.issuer.issuers[0]!.issuer}|${user}`;
    expect((await intake.act('olga.officer', file, 'access', { userId, role }, {})).status).toBe(201);
  }
  await intake.act('sara.senior', file, 'decision', APPROVE);
  await intake.act('selim.senior', file, 'second-approval', REASONS);
  const toldOn = async () =>
    (await intake.get('gabor.guardian', `/api/returns/${file.caseRef}/letter?purpose=safeguard-review`)).body.timeToObject.ifToldOn;
  const { body } = await intake.act('olga.officer', file, 'notified', { ...NOTIFIED, told: ['person', 'guardian'] });
  expect(body.stillToTell).toEqual(['representative']);
  expect(await toldOn()).toBe(dayOf(intake.clock.now()));
  await intake.act('olga.officer', file, 'notified', { ...NOTIFIED, told: ['representative'] });
  expect(await toldOn()).toBeNull();
});

test('the letter of somebody who has left keeps the last day that there was, and promises none where no telling counts', async () => {
  const file = await givenTraveller();
  await depart(file);
  const letter = async () => (await intake.get('olga.officer', `/api/returns/${file.caseRef}/letter?purpose=safeguard-review`)).body;
  expect((await letter()).timeToObject).toEqual({ lastDay: expect.any(String), ifToldOn: null, stillToTell: [] });
  // As if she had left under a version that counted a telling during a hold.
  await intake.outside.query('UPDATE notified SET attempt = attempt + 1 WHERE return_id = $1', [file.returnId]);
  expect(await letter()).toMatchObject({ outcome: 'approved', timeToObject: null });
});

test('asks each traveller again, and not before the answer counts for the journey', async () => {
  await intake.clock.moveTo(new Date());
  travelDay = dayFromNow(22);
  const file = await intake.given();
  const [mother, child] = [await addPerson(intake.acts, file), await addPerson(intake.acts, file)];
  const looks = async () => (await intake.get('olga.officer', `/api/returns/${file.caseRef}/departure`)).body.lastLooks;
  await journey(file);
  await intake.act('olga.officer', file, 'rechecks', { kind: 'consent', outcome: 'holds' });
  await intake.clock.moveTo(new Date(`${shifted(travelDay, -3)}T09:59:00Z`));
  expect(await looks()).toEqual([]);
  await intake.clock.moveTo(new Date(`${shifted(travelDay, -3)}T10:00:00Z`));
  await intake.act('olga.officer', file, 'rechecks', { kind: 'consent', outcome: 'holds', personRef: mother });
  const asked = await looks();
  expect(asked).toHaveLength(2 * KINDS.length);
  expect(asked).toContainEqual({ kind: 'consent', personRef: mother, outcome: 'holds', checkedAt: expect.any(String) });
  expect(asked).toContainEqual({ kind: 'consent', personRef: child, outcome: null, checkedAt: null });
});

test('a review of another outcome between approval and departure suspends; nobody leaves', async () => {
  const file = await givenTraveller();
  await addReview(intake.projections, file, { version: 2, digest: 'f'.repeat(64), level: 'high' });
  expect(codes((await depart(file)).body)).toEqual(expect.arrayContaining(['not-approved']));
  expect(await intake.stateOf(file)).toBe('suspended');
});
