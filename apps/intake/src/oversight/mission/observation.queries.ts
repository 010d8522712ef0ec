import type { ObservationPhase } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

interface Recorded {
  readonly missionId: string;
  readonly observationId: string;
  readonly returnId: string | null;
  readonly organisation: string;
  readonly observedAt: Date;
  readonly phase: ObservationPhase;
  readonly topic: string;
  readonly finding: string;
  readonly source: string;
  readonly restraintKind: string | null;
  readonly restraintFrom: Date | null;
  readonly restraintUntil: Date | null;
  readonly sealed: Buffer;
  readonly recordedAt: Date;
  readonly isLate: boolean;
}

export interface Observation extends Recorded {
  readonly caseRef: string | null;
  readonly isRetracted: boolean;
}

const observations = (where: string): string => `
  SELECT o.mission_id AS "missionId", o.observation_id AS "observationId", o.return_id AS "returnId", p.case_ref AS "caseRef", o.organisation,
         o.observed_at AS "observedAt", o.phase, o.topic, o.finding, o.source, o.restraint_kind AS "restraintKind",
         o.restraint_from AS "restraintFrom", o.restraint_until AS "restraintUntil", o.sealed, o.recorded_at AS "recordedAt",
         o.is_late AS "isLate", o.retracted_at IS NOT NULL AS "isRetracted"
    FROM mission_observation o LEFT JOIN planned_return p USING (return_id) WHERE ${where} ORDER BY o.observed_at, o.recorded_at`;

/** In this query and the next two, row-level security omits what the caller may not read. */
export const observationsOfMission = (tx: Tx, missionId: string): Promise<Observation[]> =>
  tx.query(observations('o.mission_id = $1'), [missionId]);

export const observationsOfCase = (tx: Tx, returnId: string): Promise<Observation[]> =>
  tx.query(observations('o.return_id = $1'), [returnId]);

export async function findObservation(tx: Tx, missionId: string, observationId: string): Promise<Observation | undefined> {
  return (await tx.query<Observation[]>(observations('o.mission_id = $1 AND o.observation_id = $2'), [missionId, observationId]))[0];
}

export async function insertObservation(
  tx: Tx,
  row: Recorded & { readonly recordedBy: string; readonly isReleased: boolean },
): Promise<void> {
  await tx.query(
    `INSERT INTO mission_observation (mission_id, observation_id, return_id, organisation, observed_at, phase, topic, finding, source,
       restraint_kind, restraint_from, restraint_until, sealed, recorded_by, recorded_at, is_released, is_late)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17)`,
    [
      ...[row.missionId, row.observationId, row.returnId, row.organisation, row.observedAt, row.phase, row.topic, row.finding, row.source],
      ...[row.restraintKind, row.restraintFrom, row.restraintUntil, row.sealed, row.recordedBy, row.recordedAt, row.isReleased, row.isLate],
    ],
  );
}

export async function retractObservation(tx: Tx, { missionId, observationId }: Observation, at: Date): Promise<void> {
  await tx.query(
    'UPDATE mission_observation SET retracted_at = $3 WHERE mission_id = $1 AND observation_id = $2 AND retracted_at IS NULL',
    [...[missionId, observationId, at]],
  );
}

export async function releaseObservations(tx: Tx, missionId: string): Promise<void> {
  await tx.query(
    `UPDATE mission_observation SET is_released = true WHERE mission_id = $1 AND phase <> 'after-return' AND retracted_at IS NULL`,
    [missionId],
  );
}

/** Whether the principal consents both to follow-up (CN-05) and to being known to the monitor (CN-06). */
export async function consentsToCheck(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM person n WHERE n.return_id = $1 AND n.left_at IS NULL AND n.role = 'principal'
        AND is_consent_valid(n.return_id, n.person_ref, 'CN-05') AND is_consent_valid(n.return_id, n.person_ref, 'CN-06')`,
    [returnId],
  );
  return rows.length > 0;
}
