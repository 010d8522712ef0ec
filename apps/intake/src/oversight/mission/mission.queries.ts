import type { OverallLevel } from '@safeguard/contracts';
import type { Position, Tx } from '@safeguard/persistence';
import { HAS_CHILD } from '../../casework/returns/list-filter.js';
import type { Schedule } from './deadlines.js';

export interface MonitoredCase {
  readonly returnId: string;
  readonly caseRef: string;
  readonly state: string;
  readonly destinationCountry: string | null;
  readonly returnBasis: string | null;
  readonly hasChild: boolean;
  readonly level: OverallLevel | null;
}

/** The removal that a mission monitors. */
export interface Removal {
  readonly journeyId: string | null;
  readonly authority: string;
  readonly departsAt: Date;
  readonly arrivesAt: Date;
  readonly cases: readonly MonitoredCase[];
}

export interface ScheduledMission extends Schedule, Omit<Removal, 'cases'> {
  readonly missionId: string;
  readonly organisation: string;
  readonly announced: boolean;
  readonly hasIncident: boolean;
  readonly issuedAt: Date | null;
  readonly isAlerted: boolean;
}

export interface Mission extends ScheduledMission, Removal {
  /** The mission key in base64, encrypted once for each case that has joined. */
  readonly keys: readonly { readonly returnId: string; readonly sealed: string }[];
}

export interface ComingJourney extends Removal {
  readonly journeyId: string;
  readonly missionId: string | null;
}

export interface MissionText {
  readonly textId: string;
  readonly kind: 'draft' | 'summary' | 'addendum';
  readonly sealed: Buffer;
  readonly recordedAt: Date;
}

/** SQL for the cases as they were at `asOf`, or as they are now if that is null. */
const casesAmong = (returnIds: string, asOf = 'NULL::timestamptz'): string => `(
  SELECT coalesce(json_agg(json_build_object('returnId', p.return_id, 'caseRef', p.case_ref, 'state', p.state, 'hasChild', ${HAS_CHILD},
           'destinationCountry', v.destination_country, 'returnBasis', v.facts ->> 'returnBasis',
           'level', (SELECT r.overall_level FROM risk_review r WHERE r.return_id = p.return_id AND r.revision = v.revision
                        AND r.received_at <= coalesce(${asOf}, 'infinity') ORDER BY r.version DESC LIMIT 1)) ORDER BY p.case_ref), '[]')
    FROM planned_return p JOIN return_revision v ON v.return_id = p.return_id AND v.revision = coalesce(
           (SELECT max(e.revision) FROM return_revision e WHERE e.return_id = p.return_id AND e.recorded_at <= ${asOf}), p.revision)
   WHERE p.return_id = ANY (ARRAY(${returnIds})))`;

const ON_JOURNEY = 'SELECT b.return_id FROM journey_return b WHERE b.journey_id = j.journey_id AND b.version = j.version';
const IS_NEWEST = 'j.version = newest_journey_version(j.journey_id)';
const JOURNEY = `j.journey_id AS "journeyId", j.organisation AS authority, j.departs_at AS "departsAt", j.arrives_at AS "arrivesAt",
  ${casesAmong(ON_JOURNEY)} AS cases`;

/**
 * SQL condition: the mission covers this departure. A rebooked journey needs a new mission once the report on its earlier attempt is
 * issued.
 */
const coversJourney = (departsAt: string): string => `(m.issued_at IS NULL OR m.departs_at = ${departsAt})`;

const hasObservation = (condition: string): string => `EXISTS (SELECT FROM mission_observation o
  WHERE o.mission_id = m.mission_id AND o.phase <> 'after-return' AND o.retracted_at IS NULL AND ${condition})`;

const SCHEDULED = `m.mission_id AS "missionId", m.organisation, m.authority, m.journey_id AS "journeyId", m.announced, m.opened_at AS "openedAt",
  m.cancelled_at AS "cancelledAt", m.issued_at AS "issuedAt", m.is_alerted AS "isAlerted", coalesce(j.cancelled, false) AS "isJourneyCancelled",
  coalesce(j.departs_at, m.departs_at) AS "departsAt", coalesce(j.arrives_at, m.arrives_at) AS "arrivesAt",
  ${hasObservation('true')} AS "isObserved", ${hasObservation(`o.finding = 'serious'`)} AS "hasIncident"`;

/** Joins a mission to its journey, whose current times and passengers apply until the report is issued. */
const WITH_JOURNEY = `mission m LEFT JOIN journey j ON j.journey_id = m.journey_id AND m.issued_at IS NULL AND ${IS_NEWEST}`;

const MISSIONS = `
  SELECT ${SCHEDULED}, ${casesAmong(`SELECT c.return_id FROM mission_case c WHERE c.mission_id = m.mission_id UNION ${ON_JOURNEY}`, 'm.issued_at')} AS cases,
         (SELECT coalesce(json_agg(json_build_object('returnId', c.return_id, 'sealed', encode(c.sealed_key, 'base64'))), '[]')
            FROM mission_case c WHERE c.mission_id = m.mission_id) AS keys
    FROM ${WITH_JOURNEY}`;

/** Returns the journeys that have not arrived and still carry a return, earliest departure first. */
export function comingJourneys(tx: Tx, now: Date, after: Position | undefined, limit: number): Promise<ComingJourney[]> {
  return tx.query(
    `SELECT ${JOURNEY}, (SELECT m.mission_id FROM mission m WHERE m.journey_id = j.journey_id AND m.cancelled_at IS NULL
                            AND ${coversJourney('j.departs_at')} LIMIT 1) AS "missionId"
       FROM journey j
      WHERE j.arrives_at > $1 AND NOT j.cancelled AND ${IS_NEWEST} AND ($2::timestamptz IS NULL OR (j.departs_at, j.journey_id) > ($2, $3::uuid))
        AND EXISTS (SELECT FROM planned_return p WHERE p.return_id = ANY (ARRAY(${ON_JOURNEY})) AND p.state NOT IN ('refused', 'withdrawn', 'closed'))
      ORDER BY j.departs_at, j.journey_id LIMIT $4`,
    [now, after?.at ?? null, after?.id ?? null, limit],
  );
}

export async function removalByJourney(tx: Tx, journeyId: string): Promise<Removal | undefined> {
  return (await tx.query<Removal[]>(`SELECT ${JOURNEY} FROM journey j WHERE j.journey_id = $1 AND ${IS_NEWEST}`, [journeyId]))[0];
}

export async function monitoredCase(tx: Tx, returnId: string): Promise<readonly MonitoredCase[]> {
  const [row] = await tx.query<Pick<Removal, 'cases'>[]>(`SELECT ${casesAmong('SELECT $1::uuid')} AS cases`, [returnId]);
  return row?.cases ?? [];
}

/** Returns the organisation's mission for this removal. A lock serialises colleagues who open a mission at the same moment. */
export async function existingMission(tx: Tx, organisation: string, { journeyId, departsAt, cases }: Removal): Promise<string | undefined> {
  const subject = journeyId ?? cases[0]?.returnId;
  await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [`mission ${organisation} ${subject ?? ''}`]);
  const [row] = await tx.query<{ missionId: string }[]>(
    `SELECT m.mission_id AS "missionId" FROM mission m WHERE m.organisation = $1 AND ${coversJourney('$3')}
        AND (m.journey_id = $2 OR m.journey_id IS NULL AND m.mission_id IN (SELECT c.mission_id FROM mission_case c WHERE c.return_id = $2))`,
    [organisation, subject, departsAt],
  );
  return row?.missionId;
}

export async function insertMission(
  tx: Tx,
  { journeyId, authority, departsAt, arrivesAt }: Removal,
  by: { readonly missionId: string; readonly organisation: string; readonly userId: string; readonly at: Date },
): Promise<void> {
  await tx.query(
    `INSERT INTO mission (mission_id, organisation, authority, journey_id, departs_at, arrives_at, opened_by, opened_at)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8)`,
    [by.missionId, by.organisation, authority, journeyId, departsAt, arrivesAt, by.userId, by.at],
  );
}

export async function addCases(tx: Tx, missionId: string, keys: readonly { returnId: string; sealed: Buffer }[]): Promise<void> {
  await tx.query(
    'INSERT INTO mission_case (mission_id, return_id, sealed_key) SELECT $1, * FROM unnest($2::uuid[], $3::bytea[]) ON CONFLICT DO NOTHING',
    [missionId, keys.map(({ returnId }) => returnId), keys.map(({ sealed }) => sealed)],
  );
}

export async function findMission(tx: Tx, missionId: string): Promise<Mission | undefined> {
  return (await tx.query<Mission[]>(`${MISSIONS} WHERE m.mission_id = $1`, [missionId]))[0];
}

/** Locks and returns a mission. Finds only the missions of the caller's own monitoring body. */
export async function lockMission(tx: Tx, missionId: string): Promise<Mission | undefined> {
  const locked = await tx.query<unknown[]>('SELECT FROM mission WHERE mission_id = $1 FOR UPDATE', [missionId]);
  return locked.length === 0 ? undefined : findMission(tx, missionId);
}

/** Lists the missions that the organisation runs or is monitored by, newest first. */
export function listMissions(tx: Tx, organisation: string, before: Position | undefined, limit: number): Promise<Mission[]> {
  return tx.query(
    `${MISSIONS} WHERE $1 IN (m.organisation, m.authority) AND ($2::timestamptz IS NULL OR (m.opened_at, m.mission_id) < ($2, $3::uuid))
      ORDER BY m.opened_at DESC, m.mission_id DESC LIMIT $4`,
    [organisation, before?.at ?? null, before?.id ?? null, limit],
  );
}

export async function announce(tx: Tx, missionId: string): Promise<void> {
  await tx.query('UPDATE mission SET announced = true WHERE mission_id = $1', [missionId]);
}

export async function markIncident(tx: Tx, missionId: string): Promise<void> {
  await tx.query('UPDATE mission SET had_incident = true WHERE mission_id = $1', [missionId]);
}

export async function reopen(tx: Tx, missionId: string): Promise<void> {
  await tx.query('UPDATE mission SET cancelled_at = NULL WHERE mission_id = $1 AND cancelled_at IS NOT NULL', [missionId]);
}

export async function cancel(tx: Tx, missionId: string, at: Date): Promise<void> {
  await tx.query('UPDATE mission SET cancelled_at = $2, is_alerted = false WHERE mission_id = $1', [missionId, at]);
}

export async function markIssued(tx: Tx, { missionId, departsAt, arrivesAt }: Mission, at: Date): Promise<void> {
  await tx.query(
    'UPDATE mission SET issued_at = $2, departs_at = $3, arrives_at = $4, cancelled_at = NULL, is_alerted = false WHERE mission_id = $1',
    [missionId, at, departsAt, arrivesAt],
  );
}

export async function insertText(
  tx: Tx,
  missionId: string,
  { textId, kind, sealed, recordedAt }: MissionText,
  userId: string,
): Promise<void> {
  await tx.query('INSERT INTO mission_text (text_id, mission_id, kind, sealed, recorded_by, recorded_at) VALUES ($1, $2, $3, $4, $5, $6)', [
    ...[textId, missionId, kind, sealed, userId, recordedAt],
  ]);
}

/** Returns the stops from a day before departure to a day after arrival, up to the report's issue. Automatic holds are left out. */
export function stopsDuring(
  tx: Tx,
  { cases, departsAt, arrivesAt, issuedAt }: Mission,
): Promise<{ caseRef: string; at: Date; role: string }[]> {
  return tx.query(
    `SELECT p.case_ref AS "caseRef", s.stopped_at AS at, s.stopped_role AS role FROM stop s JOIN planned_return p USING (return_id)
      WHERE s.return_id = ANY ($1) AND s.stopped_role <> 'system'
        AND s.stopped_at BETWEEN $2::timestamptz - interval '24 hours' AND least($3::timestamptz + interval '24 hours', $4::timestamptz)
      ORDER BY s.stopped_at, s.stop_id`,
    [cases.map(({ returnId }) => returnId), departsAt, arrivesAt, issuedAt],
  );
}

export function textsOf(tx: Tx, missionId: string): Promise<(MissionText & { readonly recordedBy: string })[]> {
  return tx.query(
    `SELECT text_id AS "textId", kind, sealed, recorded_at AS "recordedAt", recorded_by AS "recordedBy" FROM mission_text
      WHERE mission_id = $1 ORDER BY recorded_at, text_id`,
    [missionId],
  );
}

/** Returns the missions without a report whose journey has arrived, or whose report was overdue before a rebooking. */
export function awaitingReport(tx: Tx, now: Date): Promise<ScheduledMission[]> {
  return tx.query(
    `SELECT ${SCHEDULED} FROM ${WITH_JOURNEY}
      WHERE m.issued_at IS NULL AND m.cancelled_at IS NULL AND (m.is_alerted OR coalesce(j.arrives_at, m.arrives_at) < $1)`,
    [now],
  );
}

/**
 * Sets whether the mission's alert was raised. Returns false if another replica set it first, or if the report was issued or the mission
 * cancelled meanwhile.
 */
export async function markAlerted(tx: Tx, missionId: string, isAlerted: boolean): Promise<boolean> {
  const [, changed] = await tx.query<[unknown, number]>(
    'UPDATE mission SET is_alerted = $2 WHERE mission_id = $1 AND is_alerted <> $2 AND issued_at IS NULL AND cancelled_at IS NULL',
    [missionId, isAlerted],
  );
  return changed > 0;
}
