import type { ReturnHourChanged } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { DUE_REGARDLESS_OF_DEPARTURE, lastMomentBefore } from './departure-deadline.js';

interface AboutCase {
  readonly caseRef: string | null;
}

/** Stores each case's booked departure. The latest message counts. */
export async function storeDepartures(tx: Tx, messages: readonly ReturnHourChanged[]): Promise<void> {
  await tx.query(
    `INSERT INTO booked_departure AS d (case_ref, departs_at, said_at)
     SELECT DISTINCT ON ("caseRef") "caseRef", "departsAt", at
       FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, "departsAt" timestamptz, at timestamptz) ORDER BY "caseRef", at DESC
     ON CONFLICT (case_ref) DO UPDATE SET departs_at = excluded.departs_at, said_at = excluded.said_at WHERE d.said_at <= excluded.said_at`,
    [JSON.stringify(messages)],
  );
}

/** Returns a function that gives the departure of each of these cases, if one is booked and still ahead. */
export async function departuresOf(tx: Tx, cases: readonly AboutCase[], now: Date): Promise<(of: AboutCase) => Date | undefined> {
  const rows = await tx.query<{ caseRef: string; departsAt: Date }[]>(
    'SELECT case_ref AS "caseRef", departs_at AS "departsAt" FROM booked_departure WHERE case_ref = ANY ($1) AND departs_at > $2',
    [cases.flatMap(({ caseRef }) => caseRef ?? []), now],
  );
  const byCase = new Map(rows.map(({ caseRef, departsAt }) => [caseRef, departsAt]));
  return ({ caseRef }) => byCase.get(caseRef?.toLowerCase() ?? '');
}

/** Applies `dueBeforeDeparture` to the alerts that a case already has, and to their groups. */
export async function moveDeadlinesBefore(tx: Tx, caseRef: string, departsAt: Date, now: Date): Promise<void> {
  await tx.query(
    `WITH own AS (SELECT alert_id, group_id, state FROM alert WHERE case_ref = $1 AND state <> 'closed'),
       locked AS (SELECT alert_id FROM alert
         WHERE alert_id IN (SELECT alert_id FROM own UNION SELECT group_id FROM own WHERE state = 'open') ORDER BY dedupe_key FOR UPDATE)
     UPDATE alert a SET acknowledge_by = CASE WHEN a.state = 'open' AND a.acknowledge_by > $3 THEN $3 ELSE a.acknowledge_by END,
       due_at = CASE WHEN a.code <> $4 AND a.due_at > $2 THEN $2 ELSE a.due_at END
     FROM locked l WHERE a.alert_id = l.alert_id AND (a.acknowledge_by > $3::timestamptz OR a.due_at > $2::timestamptz)`,
    [caseRef, departsAt, lastMomentBefore(departsAt, now), DUE_REGARDLESS_OF_DEPARTURE],
  );
}
