import { randomUUID } from 'node:crypto';
import { dayOf } from '@safeguard/contracts';
import { testNow } from '@safeguard/testing';
import { ActingIntake, APPROVE } from './acting-intake.js';
import { addPerson, actAs, dayFromNow, OLGA } from './case-file.js';
import type { CaseFile, Given } from './case-file.js';
import { safeguards } from './snapshots.js';

export let intake: ActingIntake;
/** The single day of travel that all cases of a spec share, three weeks after approval. */
export let travelDay: string;

/** Registers the hooks for one spec file. A worker loads this module once, so each file assigns the variables above again. */
export function setUpDepartures(): void {
  beforeAll(async () => {
    intake = await ActingIntake.start();
  });
  afterAll(() => intake.stop());
  beforeEach(async () => {
    await actAs(intake.acts, OLGA);
    // Clears the scheduled changes of earlier tests' cases, which would otherwise be re-evaluated whenever the clock moves.
    await intake.outside.query(`SET LOCAL session_replication_role = replica;
    UPDATE planned_return SET next_change_at = NULL WHERE return_id = ANY (ARRAY(
      SELECT return_id FROM planned_return WHERE next_change_at IS NOT NULL FOR UPDATE SKIP LOCKED))`);
    for (const { neighbour } of [intake.countryRisk, intake.partner]) {
      neighbour.answer = { stands: true, reasons: [] };
      neighbour.meanwhile = () => Promise.resolve();
    }
  });
}

export function planTravelDay(): void {
  travelDay = dayFromNow(22);
}

export const REASONS = { reasons: 'We looked at the whole file again and it holds.' };
export const NOTIFIED = { told: ['person', 'guardian', 'representative'], language: 'fr', understood: true, copyHandedOver: true };
export const OUTSIDE = { by: 'police', knownThrough: 'representative', account: 'Put on a plane in the night.' };
export const KINDS = ['consent', 'fitness', 'litigation', 'papers-and-plan'] as const;
export const shifted = (day: string, days: number): string => dayOf(new Date(Date.parse(`${day}T00:00:00Z`) + days * 86_400_000));
export const codes = (body: { obstacles?: { code: string }[] }): string[] => (body.obstacles ?? []).map(({ code }) => code);
export const legs = (day: string, from = '10:00', to = '17:00') => [
  {
    ...{ from: 'VIE', fromCountry: 'AT', to: 'LOS', toCountry: 'NG' },
    ...{ departsLocal: `${day}T${from}`, departsZone: 'UTC', arrivesLocal: `${day}T${to}`, arrivesZone: 'UTC' },
    carrier: 'XX 123',
    contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
  },
];
export const journey = async (...files: CaseFile[]) => {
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
  /** How many of the cases are on the journey. Defaults to all. */
  readonly aboard?: number;
  readonly second?: boolean;
}

/**
 * Passes the pre-departure checks. Only the last goes through the API, which re-evaluates the case. The others are inserted as rows for
 * speed.
 */
async function givenPassedChecks(file: CaseFile, kinds: readonly string[]): Promise<void> {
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

/** Takes cases from approval to the morning of travel, and leaves the clock at the time of departure. */
export async function givenTravellers(count: number, given: Given = {}, steps: Steps = {}): Promise<CaseFile[]> {
  await intake.clock.moveTo(testNow());
  planTravelDay();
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
  for (const file of files) await givenPassedChecks(file, steps.rechecks ?? KINDS);
  await intake.clock.moveTo(new Date(`${travelDay}T10:00:00Z`));
  return files;
}
export const givenTraveller = async (given: Given = {}, steps: Steps = {}): Promise<CaseFile> =>
  (await givenTravellers(1, given, steps))[0]!;
export const yearsAhead = () => new Date(intake.clock.now().getTime() + 1_000 * 86_400_000).toISOString();
export const depart = (file: CaseFile, body: object = {}) => intake.act('olga.officer', file, 'departure', body);
export const family = async (kind = 'family') => {
  const partyId = randomUUID();
  await intake.acts.query(`INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', $2, guard_now())`, [
    partyId,
    kind,
  ]);
  return partyId;
};

export const setFacts = ({ returnId }: CaseFile, facts: object) =>
  intake.outside.query('UPDATE return_revision SET facts = facts || $2 WHERE return_id = $1', [returnId, facts]);
export const markWithParent = (child: CaseFile) => setFacts(child, { childSituation: 'with-parent', ageBand: '0-11' });
export const nameParent = (child: CaseFile, { caseRef }: CaseFile) =>
  intake.act('sara.senior', child, 'separation', { ...REASONS, parent: caseRef, separates: false });
export const withMother = async (): Promise<[CaseFile, CaseFile]> => {
  const [mother, child] = (await givenTravellers(2, { partyId: await family() })) as [CaseFile, CaseFile];
  await markWithParent(child);
  await nameParent(child, mother);
  return [mother, child];
};

export const journeyOf = async ({ returnId }: CaseFile): Promise<string> => {
  const { rows } = await intake.outside.query('SELECT journey_id FROM journey_return WHERE return_id = $1', [returnId]);
  return `/api/journeys/${String(rows[0].journey_id)}`;
};

/** Advances the clock, runs the due work, and returns each case's active AL-36 alerts. */
export const transitAlertsAfter = async (minutes: number, ...files: CaseFile[]): Promise<string[][]> => {
  await intake.clock.advance({ minutes });
  await intake.drain();
  const { rows: settled } = await intake.outside.query<{ attention: string[] }>(
    'SELECT attention FROM planned_return WHERE return_id = ANY ($1) ORDER BY array_position($1, return_id)',
    [files.map(({ returnId }) => returnId)],
  );
  return settled.map(({ attention }) => attention.filter((key) => key.startsWith('AL-36')).map((key) => key.replace(/:\w{12}$/, '')));
};
/** Changes the review as if it had assessed the family that stays behind (SG-27). */
export const markFamilyAssessed = async ({ returnId }: CaseFile): Promise<void> => {
  const { met, na, ...rest } = safeguards();
  const assessed = { ...rest, met: [...met, 'SG-27'], na: na.filter((code) => code !== 'SG-27') };
  await intake.outside.query('UPDATE risk_review SET safeguards = $2 WHERE return_id = $1', [returnId, assessed]);
};
