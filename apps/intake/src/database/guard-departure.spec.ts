import { randomUUID } from 'node:crypto';
import { untilWaitingForLock } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import * as fc from 'fast-check';
import type pg from 'pg';
import { intakeDatabase } from '../../test/database.js';
import {
  act,
  addEvidence,
  addPerson,
  addReview,
  agreedElsewhere,
  approve,
  actAs,
  Connections,
  dayFromNow,
  givenCase,
  insertApproval,
  listPersons,
  OLGA,
  OMAR,
  revise,
  SARA,
} from '../../test/case-file.js';
import type { CaseFile, Given, Signer } from '../../test/case-file.js';
import { departureRows } from '../../test/departure-rows.js';
import type { JourneyOptions } from '../../test/departure-rows.js';
import { safeguards } from '../../test/snapshots.js';
import { objectionPeriodFrom } from '../travel/notification/objection-window.js';

let database: TestDatabase;
let connections: Connections;
let acts: pg.Client;
let projections: pg.Client;
let outside: pg.Client;
let owner: pg.Client;

beforeAll(async () => {
  database = await intakeDatabase();
  connections = new Connections(database);
  [acts, projections, outside, owner] = await Promise.all([
    connections.open('intake_acts'),
    connections.open('intake_projections'),
    connections.open('super'),
    connections.open('owner'),
  ]);
});
afterAll(async () => {
  await connections.close();
  await database.drop();
});
afterEach(() => clockAt('0'));

const { BOARDING, hours, clockAt, boarding, told, recheck, travels, depart } = departureRows(() => ({ acts, outside }));

const deleteNotification = ({ returnId }: CaseFile, party: string): Promise<unknown> =>
  outside.query('DELETE FROM notified WHERE return_id = $1 AND $2 = ANY (told)', [returnId, party]);

/** Creates a case with an identified traveller. */
async function givenPerson(differences: Given = {}): Promise<CaseFile> {
  const file = await givenCase(acts, projections, differences);
  await addPerson(acts, file);
  return file;
}

interface Ready {
  readonly file: CaseFile;
  readonly approvalId: string;
}

/** Creates an approved and notified case, moves the clock to the first travel day, and records the pre-departure checks. */
async function ready(
  differences: Given = {},
  signers: readonly Signer[] = [OLGA],
  parties: readonly string[] = ['person'],
): Promise<Ready> {
  await actAs(acts, OLGA);
  const file = await givenPerson(differences);
  const approvalId = await approve(acts, file, signers);
  await told(file, parties);
  await boarding();
  await recheck(file);
  return { file, approvalId };
}

const stateOf = async ({ returnId }: CaseFile): Promise<string> =>
  (await outside.query<{ state: string }>('SELECT state FROM planned_return WHERE return_id = $1', [returnId])).rows[0]!.state;

async function refused(attempt: Promise<unknown>, file: CaseFile, by: RegExp): Promise<void> {
  await expect(attempt).rejects.toThrow(by);
  const { rowCount } = await outside.query('SELECT FROM departure WHERE return_id = $1 AND NOT outside', [file.returnId]);
  expect(rowCount).toBe(0);
  expect(await stateOf(file)).not.toBe('departed');
}

test('a valid departure is accepted, and so is the arrival after it', async () => {
  const { file, approvalId } = await ready();
  await depart(file, approvalId);
  expect(await stateOf(file)).toBe('departed');
  await expect(acts.query(`UPDATE planned_return SET state = 'arrived' WHERE return_id = $1`, [file.returnId])).rejects.toThrow(
    /do not justify/,
  );
  await projections.query(
    `INSERT INTO arrival_event (return_id, version, kind, partner_id, at, detail, received_at) VALUES ($1, 1, 'confirmed', gen_random_uuid(), $2, '{}', guard_now())`,
    [file.returnId, hours(9)],
  );
  await projections.query(`UPDATE planned_return SET state = 'arrived' WHERE return_id = $1`, [file.returnId]);
  expect(await stateOf(file)).toBe('arrived');
});

test('a departure without an approval, or with another case’s approval, is rejected', async () => {
  const { file } = await ready();
  const other = await ready();
  await refused(depart(file, other.approvalId), file, /not-approved/);
  const never = await givenPerson();
  await refused(depart(never, other.approvalId), never, /not-approved/);
});

test.each<[string, (ready: Ready) => Promise<unknown>, RegExp]>([
  ['G-02 the review has expired', () => clockAt('29 days'), /G-02/],
  [
    'G-03 a bar opened',
    ({ file }) => addReview(projections, file, { version: 2, digest: 'e'.repeat(64), safeguards: safeguards({ open: ['SG-01'] }) }),
    /G-03/,
  ],
  [
    'G-06 support was lost',
    ({ file }) => projections.query(`UPDATE support_confirmation SET status = 'lapsed' WHERE confirmation_id = $1`, [file.confirmationId]),
    /G-06/,
  ],
  [
    'G-07 an objection stands',
    async ({ file }) =>
      acts.query(
        `INSERT INTO objection (objection_id, return_id, revision, lodged_by, lodged_role, organisation, lodged_at, act_id) VALUES (gen_random_uuid(), $1, 1, 'm', 'monitor', 'm', guard_now(), $2)`,
        [file.returnId, await act(acts, file.returnId, 'object')],
      ),
    /G-07/,
  ],
  [
    'G-08 a stop by phone',
    async ({ file }) =>
      acts.query(
        `INSERT INTO stop (stop_id, return_id, stopped_by, stopped_role, stopped_at, act_id) VALUES (gen_random_uuid(), $1, 'g', 'guardian', guard_now(), $2)`,
        [file.returnId, await act(acts, file.returnId, 'stop')],
      ),
    /G-08/,
  ],
  [
    'she has withdrawn',
    async ({ file }) =>
      acts.query(
        `INSERT INTO withdrawal (withdrawal_id, return_id, by, withdrawn_at, recorded_at, act_id) VALUES (gen_random_uuid(), $1, 'person', guard_now(), guard_now(), $2)`,
        [file.returnId, await act(acts, file.returnId, 'withdraw')],
      ),
    /ended/,
  ],
  [
    'the approval is suspended, whatever the state says',
    ({ file, approvalId }) =>
      acts.query(`INSERT INTO approval_suspension (return_id, approval_id, causes, suspended_at) VALUES ($1, $2, '{G-08}', guard_now())`, [
        file.returnId,
        approvalId,
      ]),
    /not-approved/,
  ],
  ['the approval is of the revision before', ({ file }) => addEvidence({ acts, projections, outside }, file, 'EV-13'), /not-approved/],
  ['G-11 the latest re-check says no', ({ file }) => recheck(file, ['fitness'], { at: hours(-1), outcome: 'fails' }), /G-11/],
  ['G-11 the consent was taken back at the gate', ({ file }) => recheck(file, ['consent'], { at: hours(0), outcome: 'fails' }), /G-11/],
  [
    'SG-23 the consent was taken back on another file',
    async ({ file }) => revise(acts, (await agreedElsewhere({ acts, projections, outside }, file)).returnId, 2, { ownWish: false }),
    /cleared: SG-23$/,
  ],
  ['G-13 the approval is older than T-16', () => Promise.resolve(), /G-13/],
])('a departure is rejected: %s', async (name, open, obstacle) => {
  const { file, approvalId } = await ready();
  await open({ file, approvalId });
  if (name.startsWith('G-13')) {
    await outside.query(
      `ALTER TABLE approval DISABLE TRIGGER ALL; UPDATE approval SET granted_at = granted_at - interval '10 days'; ALTER TABLE approval ENABLE TRIGGER ALL`,
    );
  }
  await refused(depart(file, approvalId, name.startsWith('G-02') ? `${dayFromNow(29)}T12:00:00Z` : BOARDING), file, obstacle);
});

test.each(['consent', 'fitness', 'litigation', 'papers-and-plan'])(
  'G-11: a departure is rejected if the %s check is missing or older than 72 hours',
  async (missing) => {
    const file = await givenPerson();
    const approvalId = await approve(acts, file);
    await told(file);
    await boarding();
    await recheck(
      file,
      ['consent', 'fitness', 'litigation', 'papers-and-plan'].filter((kind) => kind !== missing),
    );
    await refused(depart(file, approvalId), file, /G-11/);
    await recheck(file, [missing], { at: hours(-73) });
    await refused(depart(file, approvalId), file, /G-11/);
    await recheck(file, [missing], { at: hours(-71) });
    await depart(file, approvalId);
  },
);

test('G-11: every traveller needs the checks, and the consent check applies only to a voluntary return', async () => {
  const file = await givenCase(acts, projections, { ownWish: false });
  const approvalId = await approve(acts, file);
  await told(file);
  const [one, two] = [await addPerson(acts, file), await addPerson(acts, file)];
  await boarding();
  await recheck(file, ['litigation', 'papers-and-plan']);
  await recheck(file, ['fitness'], { person: one });
  await refused(depart(file, approvalId), file, /G-11/);
  await recheck(file, ['fitness'], { person: two });
  await depart(file, approvalId);
});

test('G-11: a check for all travellers does not clear one person’s failed check, nor does clearing it restore approval', async () => {
  const { file, approvalId } = await ready();
  const child = await addPerson(acts, file);
  await recheck(file, ['papers-and-plan'], { person: child, outcome: 'fails', at: hours(-100) });
  expect(await stateOf(file)).toBe('suspended');
  await refused(depart(file, approvalId), file, /: G-11, look-failed, not-approved$/);
  await recheck(file, ['papers-and-plan'], { person: child, at: hours(-1) });
  await refused(depart(file, approvalId), file, /: not-approved$/);
});

test('G-11: a failed check blocks a signature for exactly as long as it blocks the departure', async () => {
  const file = await givenPerson();
  const who = [undefined, await addPerson(acts, file), await addPerson(acts, file)];
  await recheck(file, undefined, { at: hours(-30) });
  const check = fc.record({
    person: fc.constantFrom(...who),
    outcome: fc.constantFrom('holds', 'fails'),
    hour: fc.integer({ min: -3, max: -1 }),
  });
  const kinds = fc.constantFrom('papers-and-plan', 'papers-and-plan', 'fitness', 'litigation', 'medicine-for-30-days');
  await fc.assert(
    fc.property(kinds, fc.array(check, { maxLength: 5 }), async (kind, checkObstacles) => {
      await outside.query('BEGIN');
      try {
        for (const { person, outcome, hour } of checkObstacles)
          await recheck(file, [kind], { outcome, at: hours(hour), ...(person && { person }) }, outside);
        const { rows } = await outside.query(`SELECT has_failed_check($1) = (recheck_obstacles($1, $2) <> '{}') AS agree`, [
          file.returnId,
          BOARDING,
        ]);
        expect(rows).toEqual([{ agree: true }]);
      } finally {
        await outside.query('ROLLBACK');
      }
    }),
  );
});

test('a departure with an unidentified traveller is rejected, because an earlier refusal could not be found', async () => {
  const file = await givenCase(acts, projections);
  const approvalId = await approve(acts, file);
  await told(file);
  await boarding();
  await recheck(file);
  await refused(depart(file, approvalId), file, /not-identified/);
  await addPerson(acts, file);
  await acts.query(
    `INSERT INTO person (person_ref, return_id, role, added_at) VALUES (gen_random_uuid(), $1, 'accompanying', guard_now())`,
    [file.returnId],
  );
  await refused(depart(file, approvalId), file, /not-identified/);
});

test('a departure is rejected if a traveller was added outside the reviewed revision', async () => {
  const { file, approvalId } = await ready();
  await listPersons(outside, file);
  const child = await addPerson(acts, file);
  await refused(depart(file, approvalId), file, /persons-not-reviewed/);
  await acts.query('UPDATE person SET left_at = guard_now() WHERE person_ref = $1', [child]);
  await depart(file, approvalId);
});

test('G-11: the 72 hours are measured to the journey’s departure, and a check does not cover a plan filed later', async () => {
  const file = await givenPerson();
  const approvalId = await approve(acts, file);
  await told(file);
  await boarding();
  await recheck(file, undefined, { at: hours(-78) });
  await refused(depart(file, approvalId, hours(-11)), file, /G-11/);
  await recheck(file);
  const checkObstacles = async (): Promise<unknown> =>
    (await outside.query('SELECT recheck_obstacles($1, $2) AS open', [file.returnId, BOARDING])).rows[0].open;
  await addEvidence({ acts, projections, outside }, file, 'EV-17');
  expect(await checkObstacles()).toEqual([]);
  await addEvidence({ acts, projections, outside }, file, 'EV-22');
  expect(await checkObstacles()).toEqual(['G-11']);
});

test('G-11: after a failed fitness check that names nobody, every traveller needs a new certificate', async () => {
  const file = await givenPerson();
  const child = await addPerson(acts, file);
  await boarding();
  await recheck(file, ['fitness'], { outcome: 'fails', at: hours(-1) });
  const awaiting = async (): Promise<unknown> =>
    (await outside.query('SELECT cardinality(failed_checks_awaiting_evidence($1)) AS n', [file.returnId])).rows[0].n;
  await addEvidence({ acts, projections, outside }, file, 'EV-17', { persons: [child] });
  expect(await awaiting()).toBe(1);
  await addEvidence({ acts, projections, outside }, file, 'EV-17');
  expect(await awaiting()).toBe(0);
});

describe('G-12: the objection period (T-08)', () => {
  test('blocks departure if the person was not notified, did not understand, or was notified before the decision', async () => {
    const file = await givenPerson();
    await told(file, ['person'], { at: '2020-01-01T00:00:00Z' });
    const approvalId = await approve(acts, file);
    await boarding();
    await recheck(file);
    await refused(depart(file, approvalId), file, /G-12/);
    await told(file, ['person'], { at: hours(-24 * 15), understood: false });
    await refused(depart(file, approvalId), file, /G-12/);
    await told(file, ['person'], { at: hours(-24 * 14) });
    await told(file, ['person'], { at: hours(-24 * 13), understood: false });
    await refused(depart(file, approvalId), file, /G-12/);
    await told(file, ['person'], { at: hours(-24 * 12) });
    await depart(file, approvalId);
  });

  test('ends five working days after the notification, not earlier', async () => {
    const file = await givenPerson();
    const approvalId = await approve(acts, file);
    await boarding();
    await recheck(file);
    // Uses four days, because five calendar days ago may be a Sunday, which would already give five working days.
    await told(file, ['person'], { at: hours(-24 * 4) });
    await refused(depart(file, approvalId), file, /G-12/);
    await deleteNotification(file, 'person');
    await told(file, ['person'], { at: hours(-24 * 8), typedLater: true });
    await refused(depart(file, approvalId), file, /G-12/);
    await deleteNotification(file, 'person');
    await told(file, ['person'], { at: hours(-24 * 8) });
    await depart(file, approvalId);
  });

  test('blocks a flight scheduled before the period ends, however late the departure is recorded', async () => {
    const { file, approvalId } = await ready();
    await travels(file);
    await outside.query(`BEGIN; SET LOCAL session_replication_role = replica;
      UPDATE journey SET departs_at = objection_window_end('${file.returnId}') - interval '90 minutes'
       WHERE journey_id IN (SELECT journey_id FROM journey_return WHERE return_id = '${file.returnId}'); COMMIT`);
    await refused(depart(file, approvalId), file, /G-12/);
  });

  test('counts whole working days in the authority’s calendar, matching the letter to the person', async () => {
    const file = await givenPerson();
    const holidays = [1, 2, 3, 4, 5, 6, 7].map((day) => hours(-24 * day).slice(0, 10));
    const calendar = { timeZone: 'Europe/Vienna', weekend: [6, 7], holidays };
    const keep = (calendarVersion: number, arranged: object) =>
      projections.query('SELECT store_calendars($1)', [
        JSON.stringify([{ organisation: 'authority-north', calendarVersion, ...arranged }]),
      ]);
    await keep(2, calendar);
    await keep(1, { ...calendar, holidays: [] }); // This older version arrives later.
    for (const notifiedAt of [-24 * 8, -24 * 8 + 11, -24 * 9, -24 * 30, -24 * 200].map((ago) => new Date(hours(ago)))) {
      const { rows } = await owner.query('SELECT end_of_days_to_object($1, $2, 5) AS ends', [file.returnId, notifiedAt]);
      expect(rows[0]).toEqual({ ends: objectionPeriodFrom(notifiedAt, 5, calendar).end });
    }
    const approvalId = await approve(acts, file);
    await boarding();
    await recheck(file);
    await told(file, ['person'], { at: hours(-24 * 8) });
    await keep(3, { ...calendar, holidays: [] }); // The holidays are removed after letters that rely on them were sent.
    await refused(depart(file, approvalId), file, /G-12/);
    // The stored last day stays valid, whatever happens to the calendar.
    await outside.query('DELETE FROM organisation_calendar');
    await refused(depart(file, approvalId), file, /G-12/);
    const { rows } = await owner.query('SELECT last_day::text AS "lastDay", last_day_ends_at AS "end" FROM notified WHERE return_id = $1', [
      file.returnId,
    ]);
    expect(rows).toEqual([objectionPeriodFrom(new Date(hours(-24 * 8)), 5, calendar)]);
  });

  test.each([
    ['Europe/Kiev', 'Europe/Kyiv'],
    ['Europe/Nowhere', 'UTC'],
  ])('the time zone %s, which the database may not know, is stored without an error', async (timeZone, kept) => {
    const arranged = { organisation: randomUUID(), calendarVersion: 1, timeZone, weekend: [6, 7], holidays: [] };
    await projections.query('SELECT store_calendars($1)', [JSON.stringify([arranged])]);
    const { rows } = await outside.query('SELECT time_zone FROM organisation_calendar WHERE organisation = $1', [arranged.organisation]);
    expect(rows).toEqual([{ time_zone: kept }]);
  });

  test('lasts ten working days at level high and for a child, whose guardian must be notified too', async () => {
    const high = await ready({ level: 'high' }, [OLGA, SARA]);
    await depart(high.file, high.approvalId);
    await clockAt('0');
    const child = await ready({ child: true }, [OLGA, SARA]);
    await refused(depart(child.file, child.approvalId), child.file, /G-12/);
    await told(child.file, ['guardian'], { at: hours(-24 * 10) });
    await refused(depart(child.file, child.approvalId), child.file, /G-12/);
    await deleteNotification(child.file, 'guardian');
    await told(child.file, ['guardian'], { at: hours(-24 * 15) });
    await depart(child.file, child.approvalId);
  });

  test('does not start until a representative with access is notified', async () => {
    const { file, approvalId } = await ready();
    await acts.query(
      `INSERT INTO case_access (return_id, user_id, role, granted_at, granted_by) VALUES ($1, 'rita', 'representative', guard_now(), $2)`,
      [file.returnId, OLGA.user],
    );
    await refused(depart(file, approvalId), file, /G-12/);
    const showOut = () => acts.query('UPDATE case_access SET ended_at = guard_now() WHERE return_id = $1', [file.returnId]);
    await acts.query(`SELECT set_config('app.roles', 'officer', false)`);
    await expect(showOut()).rejects.toThrow(/A senior officer ends the access/);
    await acts.query(`SELECT set_config('app.roles', 'officer,senior-officer', false)`);
    await showOut();
    await refused(depart(file, approvalId), file, /G-12/);
    await told(file, ['representative'], { at: hours(-24 * 12) });
    await depart(file, approvalId);
  });

  test('does not restart after an additive revision, or when an approval is carried over to a new review', async () => {
    const { file, approvalId } = await ready();
    await addReview(projections, file, { version: 2 });
    const { rows } = await outside.query<{ approval_id: string }>('SELECT approval_id FROM approval WHERE continues = $1', [approvalId]);
    await depart(file, rows[0]!.approval_id);
  });
});

describe('G-14: a family', () => {
  async function family(ofChild: Given = {}): Promise<{ mother: Ready; child: CaseFile; partyId: string }> {
    await actAs(acts, OLGA);
    const partyId = randomUUID();
    await acts.query(`INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', 'family', guard_now())`, [
      partyId,
    ]);
    const child = await givenPerson({ ...ofChild, partyId });
    return { mother: await ready({ partyId }), child, partyId };
  }

  test('a departure is rejected while a family member is not cleared', async () => {
    const { mother, child } = await family();
    await refused(depart(mother.file, mother.approvalId), mother.file, /G-14/);
    await clockAt('0');
    await approve(acts, child);
    await boarding();
    await travels(mother.file);
    await recheck(child);
    // The child is approved and checked but was never notified, and would be left at the gate.
    await refused(depart(mother.file, mother.approvalId), mother.file, /: G-14$/);
    await told(child, ['person'], { at: hours(-24 * 12) });
    await travels(mother.file, {}, true);
    await refused(depart(mother.file, mother.approvalId), mother.file, /: G-14$/);
    await travels(mother.file);
    await depart(mother.file, mother.approvalId);
  });

  test('a departure is rejected while a family member’s arrival time is not accepted', async () => {
    const { mother, child } = await family();
    await clockAt('0');
    const approvalId = await approve(acts, child);
    await told(child);
    await boarding();
    await recheck(child);
    const updateConfirmation = (what: string, ...values: string[]) =>
      outside.query(`UPDATE support_confirmation SET ${what} WHERE return_id = $1`, [mother.file.returnId, ...values]);
    await updateConfirmation('conditional = true');
    await refused(depart(child, approvalId), child, /: G-14$/);
    await updateConfirmation('accepted_arrival_at = $2', hours(6));
    await depart(child, approvalId);
  });

  test('a departure is rejected while a partner’s condition for a family member is not met', async () => {
    const { mother, child } = await family();
    await clockAt('0');
    const approvalId = await approve(acts, child);
    await told(child);
    await boarding();
    await recheck(child);
    await outside.query(`UPDATE support_confirmation SET authority_conditions = '{medicine-for-30-days}' WHERE return_id = $1`, [
      mother.file.returnId,
    ]);
    await refused(depart(child, approvalId), child, /: G-14$/);
    await recheck(mother.file, ['medicine-for-30-days']);
    await depart(child, approvalId);
  });

  const revised = (what: string) => (child: CaseFile) =>
    outside.query(`UPDATE return_revision SET ${what} WHERE return_id = $1`, [child.returnId]);

  test.each<[string, (child: CaseFile, mother: CaseFile) => Promise<unknown>]>([
    ['way-not-reviewed', revised(`facts = facts - 'transitCountries'`)],
    ['not-named-to-partner', revised(`facts = facts || '{"shareWithPartner": "yes"}'`)],
    ['not-identified', (child) => outside.query('DELETE FROM person_token WHERE return_id = $1', [child.returnId])],
    [
      'G-01',
      (child) =>
        outside.query(
          `BEGIN; SET LOCAL session_replication_role = replica; DELETE FROM decision WHERE return_id = '${child.returnId}' AND decided_by = '${SARA.user}'; COMMIT`,
        ),
    ],
    [
      'G-11',
      async (_, mother) => {
        await travels(mother, { plannedAt: hours(-19) });
        await recheck(mother, ['papers-and-plan'], { at: hours(-1) });
      },
    ],
  ])('a departure is rejected while a family member would be held back for %s', async (obstacle, open) => {
    const { mother, child } = await family({ level: 'high' });
    await clockAt('0');
    const approvalId = await approve(acts, child, [OLGA, SARA]);
    await told(child);
    await boarding();
    await recheck(child);
    await travels(mother.file, { countries: ['AT', 'TR', 'NG'] });
    await open(child, mother.file);
    await refused(depart(mother.file, mother.approvalId), mother.file, /: G-14$/);
    await refused(depart(child, approvalId), child, new RegExp(`: ${obstacle}`));
  });

  test('a separation decision lets one member depart alone', async () => {
    const { mother, partyId } = await family();
    await actAs(acts, SARA);
    await acts.query(
      `INSERT INTO family_separation (family_separation_id, party_id, return_id, decided_by, decided_at, act_id) VALUES (gen_random_uuid(), $1, $2, $3, guard_now(), $4)`,
      [partyId, mother.file.returnId, SARA.user, await act(acts, mother.file.returnId, 'separate-family')],
    );
    await depart(mother.file, mother.approvalId);
  });

  test('a separation does not cover a departure before it was decided', async () => {
    const { mother, partyId } = await family();
    await boarding(hours(2));
    await actAs(acts, SARA);
    await acts.query(
      `INSERT INTO family_separation (family_separation_id, party_id, return_id, decided_by, decided_at, act_id) VALUES (gen_random_uuid(), $1, $2, $3, guard_now(), $4)`,
      [partyId, mother.file.returnId, SARA.user, await act(acts, mother.file.returnId, 'separate-family')],
    );
    await refused(depart(mother.file, mother.approvalId), mother.file, /: G-14$/);
  });

  test('concurrent departures of two family members wait for each other', async () => {
    const { mother, child } = await family();
    await clockAt('0');
    const childApproval = await approve(acts, child);
    await told(child);
    await boarding();
    await recheck(child);
    await travels(mother.file);
    const other = await connections.open('intake_acts');
    await acts.query('BEGIN');
    await depart(mother.file, mother.approvalId);
    // The second departure starts waiting for the family group's lock as soon as its action is recorded.
    const second = other
      .query(
        `WITH a AS (INSERT INTO act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at)
           VALUES ($4, $1, 'depart', 'officer', 'olga.officer', 'authority-north', 'account', guard_now(), guard_now()))
         INSERT INTO departure (departure_id, return_id, outside, revision, approval_id, journey_id, departed_at, recorded_at, act_id)
         VALUES (gen_random_uuid(), $1, false, 1, $2, (SELECT journey_id FROM journey_return WHERE return_id = $1), $3, guard_now(), $4)`,
        [child.returnId, childApproval, BOARDING, randomUUID()],
      )
      .then(
        () => 'departed',
        (error: unknown) => String(error),
      );
    await untilWaitingForLock(outside);
    await acts.query('COMMIT');
    await expect(second).resolves.toBe('departed');
    expect(await stateOf(mother.file)).toBe('departed');
  });
});

describe('the journey', () => {
  test.each<[string, JourneyOptions, RegExp]>([
    ['ends in another country', { countries: ['AT', 'LY'] }, /: way-not-reviewed$/],
    ['passes a country at which nobody looked', { countries: ['AT', 'LY', 'NG'] }, /: way-not-reviewed$/],
    ['does not say where it goes', { countries: [] }, /: way-not-reviewed$/],
    ['arrives after the days of travel', { lastDay: dayFromNow(24) }, /: journey-outside-window$/],
    ['was changed after the pre-departure check of the plan', { plannedAt: hours(-19) }, /: G-11$/],
  ])('that %s is rejected', async (_, way, obstacle) => {
    const { file, approvalId } = await ready();
    await travels(file, way);
    await refused(depart(file, approvalId), file, obstacle);
    await travels(file, { countries: ['AT', 'TR', 'NG'] });
    await depart(file, approvalId);
  });

  test('accepts a departure only near the journey’s scheduled time, and sets the expected arrival time', async () => {
    const { file, approvalId } = await ready();
    await boarding(hours(7));
    for (const at of [hours(-12.1), hours(6)]) await refused(depart(file, approvalId, at), file, /: not-the-journey-planned$/);
    const { rows } = await outside.query('SELECT scheduled_arrival_at AS at FROM departure WHERE departure_id = $1', [
      await depart(file, approvalId),
    ]);
    expect(rows).toEqual([{ at: new Date(hours(6)) }]);
  });

  test('must end in the reviewed region, if there is one', async () => {
    const { file, approvalId } = await ready();
    await outside.query(`UPDATE return_revision SET destination_region = 'NG-ED' WHERE return_id = $1`, [file.returnId]);
    await travels(file, { region: 'NG-LA' });
    await refused(depart(file, approvalId), file, /: way-not-reviewed$/);
    await travels(file, { region: 'NG-ED' });
    await depart(file, approvalId);
  });

  test('needs the lead partner’s acceptance if its arrival time has changed', async () => {
    const { file, approvalId } = await ready();
    const accepts = (hour: string) =>
      outside.query('UPDATE support_confirmation SET accepted_arrival_at = $2 WHERE return_id = $1', [file.returnId, hour]);
    await travels(file);
    await travels(file, { arrivesAt: hours(9) });
    await refused(depart(file, approvalId), file, /: arrival-hour$/);
    await accepts(hours(6));
    await refused(depart(file, approvalId), file, /: arrival-hour$/);
    await accepts(hours(9));
    await depart(file, approvalId);
  });

  test('needs a pre-departure check for each condition that the authority must meet', async () => {
    const { file, approvalId } = await ready();
    await outside.query(
      `UPDATE support_confirmation SET authority_conditions = '{interpreter-paid,medicine-for-30-days}' WHERE return_id = $1`,
      [file.returnId],
    );
    await recheck(file, ['interpreter-paid']);
    await refused(depart(file, approvalId), file, /: G-11$/);
    await recheck(file, ['medicine-for-30-days'], { at: hours(-73) });
    await refused(depart(file, approvalId), file, /: G-11$/);
    await recheck(file, ['medicine-for-30-days']);
    await depart(file, approvalId);
  });

  test('needs the lead partner to accept even the original arrival time if that partner’s confirmation is conditional', async () => {
    const { file, approvalId } = await ready();
    await outside.query('UPDATE support_confirmation SET conditional = true WHERE return_id = $1', [file.returnId]);
    await travels(file);
    await refused(depart(file, approvalId), file, /: arrival-hour$/);
    await outside.query(
      `UPDATE support_confirmation c SET accepted_arrival_at = j.arrives_at FROM journey j JOIN journey_return r USING (journey_id, version)
        WHERE c.return_id = $1 AND r.return_id = $1`,
      [file.returnId],
    );
    await depart(file, approvalId);
  });

  test('cannot be cancelled or joined by another authority', async () => {
    const file = await givenPerson();
    await travels(file);
    const { rows } = await outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [file.returnId]);
    const south = await connections.open('intake_acts', { organisation: 'authority-south' });
    const theirs = await givenCase(south, projections, { organisation: 'authority-south' });
    const values = [rows[0].journey_id, Buffer.alloc(80, 1)];
    const cancel = `INSERT INTO journey (journey_id, version, organisation, sealed, departs_at, arrives_at, cancelled, recorded_by, recorded_at)
      VALUES ($1, 2, 'authority-south', $2, guard_now(), guard_now(), true, 'olga.officer', guard_now())`;
    await expect(south.query(cancel, values)).rejects.toThrow(/journey_not_of_others/);
    const join = 'INSERT INTO journey_return (journey_id, version, sealed_key, return_id) VALUES ($1, 1, $2, $3)';
    await expect(south.query(join, [...values, theirs.returnId])).rejects.toThrow(/journey_return_not_of_others/);
  });

  test('is required for a departure', async () => {
    const { file, approvalId } = await ready();
    const without = acts.query(
      `INSERT INTO departure (departure_id, return_id, outside, revision, approval_id, departed_at, recorded_at, act_id) VALUES (gen_random_uuid(), $1, false, 1, $2, $3, guard_now(), $4)`,
      [file.returnId, approvalId, BOARDING, await act(acts, file.returnId, 'depart')],
    );
    await refused(without, file, /: no-journey$/);
  });
});

describe('the departure time', () => {
  test.each<[string, string]>([
    ['in the future', hours(2)],
    ['before the window', `${dayFromNow(19)}T12:00:00Z`],
  ])('a departure %s is rejected', async (_, at) => {
    const { file, approvalId } = await ready();
    await refused(depart(file, approvalId, at), file, /departure-time/);
  });

  test('a departure that is recorded more than 72 hours later is rejected', async () => {
    const { file, approvalId } = await ready({ window: [dayFromNow(21), dayFromNow(26)] });
    await boarding(hours(73));
    await refused(depart(file, approvalId), file, /: departure-time$/);
  });

  test('a departure before its approval is rejected', async () => {
    const file = await givenPerson();
    await boarding(hours(1));
    await refused(depart(file, await approve(acts, file)), file, /departure-time/);
  });
});

describe('after the departure', () => {
  const event = async (file: CaseFile, departureId: string, kind: string): Promise<void> => {
    await acts.query(
      `INSERT INTO departure_event (departure_event_id, departure_id, return_id, kind, at, act_id) VALUES (gen_random_uuid(), $1, $2, $3, guard_now(), $4)`,
      [departureId, file.returnId, kind, await act(acts, file.returnId, kind)],
    );
  };

  test.each(['aborted', 'turned-back', 'entry-refused'])('%s: the approval is suspended and cannot be used again', async (kind) => {
    const { file, approvalId } = await ready();
    const departureId = await depart(file, approvalId);
    await event(file, departureId, kind);
    const { rowCount } = await outside.query('SELECT FROM approval_suspension WHERE approval_id = $1', [approvalId]);
    expect(rowCount).toBe(1);
    await expect(depart(file, approvalId)).rejects.toThrow(/not-approved/);
  });

  test('G-11: a person who came back needs new checks before departing again', async () => {
    const { file, approvalId } = await ready();
    await event(file, await depart(file, approvalId), 'aborted');
    await actAs(acts, OMAR);
    const actId = await act(acts, file.returnId, 'reconfirm');
    const again = await insertApproval(acts, file, actId, { kind: 'reconfirmed', continues: approvalId, confirmedBy: OMAR });
    await acts.query(`UPDATE planned_return SET state = 'approved' WHERE return_id = $1`, [file.returnId]);
    await boarding(hours(2));
    await expect(depart(file, again, hours(2))).rejects.toThrow(/: G-11$/);
    await recheck(file, undefined, { at: hours(1) });
    await depart(file, again, hours(2));
    expect(await stateOf(file)).toBe('departed');
  });

  test('a diverted return remains in the departed state', async () => {
    const { file, approvalId } = await ready();
    await event(file, await depart(file, approvalId), 'diverted');
    expect(await stateOf(file)).toBe('departed');
    const { rowCount } = await outside.query('SELECT FROM approval_suspension WHERE approval_id = $1', [approvalId]);
    expect(rowCount).toBe(0);
  });

  test('a departure without clearance is always recorded, and never counts as departed', async () => {
    const file = await givenPerson({ review: false });
    await acts.query(
      `INSERT INTO departure (departure_id, return_id, outside, revision, departed_at, recorded_at, act_id) VALUES (gen_random_uuid(), $1, true, 1, guard_now(), guard_now(), $2)`,
      [file.returnId, await act(acts, file.returnId, 'depart-outside')],
    );
    await expect(acts.query(`UPDATE planned_return SET state = 'departed' WHERE return_id = $1`, [file.returnId])).rejects.toThrow(
      /do not justify/,
    );
    await acts.query(`UPDATE planned_return SET state = 'departed-outside' WHERE return_id = $1`, [file.returnId]);
    expect(await stateOf(file)).toBe('departed-outside');
  });
});

test('a linked case that was not visible at signing is detected at departure', async () => {
  const token = 2 ** 47;
  const [earlier, file] = [await givenCase(acts, projections), await givenCase(acts, projections)];
  const slow = await connections.open('intake_acts');
  await slow.query('BEGIN');
  await addPerson(slow, earlier, token);
  await addPerson(acts, file, token);
  const approvalId = await approve(acts, file);
  await slow.query('COMMIT');
  await told(file);
  await boarding();
  await recheck(file);
  await expect(depart(file, approvalId)).rejects.toThrow(/G-08/);
});

test('refuses a departure on a restored database until intake has recorded the restore', async () => {
  const { file, approvalId } = await ready();
  await outside.query(`UPDATE database_copy SET mark = 'x' || mark`);
  try {
    await refused(depart(file, approvalId), file, /may have lost a stop/);
  } finally {
    await outside.query('UPDATE database_copy SET mark = substr(mark, 2)');
  }
});

test('refuses a departure while an identity waits to be compared', async () => {
  const { file, approvalId } = await ready();
  // The replica role skips the foreign key, so that the test needs no encrypted identity.
  await outside.query('SET LOCAL session_replication_role = replica; INSERT INTO person_to_index VALUES (gen_random_uuid())');
  try {
    await refused(depart(file, approvalId), file, /Not every name on file is compared yet/);
  } finally {
    await outside.query('DELETE FROM person_to_index');
  }
});
