import type { Tx } from '@safeguard/persistence';
import type { GateResult } from './gate-rules.js';

export interface GateCheck {
  readonly returnId: string;
  readonly journeyId: string;
  readonly at: Date;
  readonly result: GateResult;
}

/** Oldest first. */
export function gateChecksOf(tx: Tx, returnIds: readonly string[]): Promise<GateCheck[]> {
  return tx.query<GateCheck[]>(
    `SELECT return_id AS "returnId", payload ->> 'journeyId' AS "journeyId", recorded_at AS at, payload ->> 'result' AS result
       FROM act WHERE return_id = ANY ($1) AND kind = 'gate-check' ORDER BY recorded_at, act_id`,
    [returnIds],
  );
}

export async function cancellationsOf(tx: Tx, returnId: string): Promise<number> {
  const [{ count }] = await tx.query<[{ count: number }]>(
    `SELECT count(*)::int FROM act WHERE return_id = $1 AND kind = 'cancel-gate-sheets'`,
    [returnId],
  );
  return count;
}

/** Whether the return's latest check since `since` has this payload. Checks with an invalid sheet are compared only with each other. */
export async function repeatsLastCheck(tx: Tx, returnId: string, payload: object, since: Date): Promise<boolean> {
  const [last] = await tx.query<{ isSame: boolean }[]>(
    `SELECT payload @> $2::jsonb AS "isSame" FROM act
      WHERE return_id = $1 AND kind = 'gate-check' AND recorded_at > $3 AND payload ? 'invalidSheet' = $2::jsonb ? 'invalidSheet'
      ORDER BY recorded_at DESC, act_id DESC LIMIT 1`,
    [returnId, JSON.stringify(payload), since],
  );
  return last?.isSame === true;
}

export interface GateFacts {
  readonly transitAlertAt: Date | null;
  /** The check that raised AL-58 for this journey, unless a `go` has followed it. */
  readonly alertingCheckId: string | null;
  /** The authority's time zone. */
  readonly timeZone: string;
}

export async function gateFactsOf(tx: Tx, returnId: string, journeyId: string): Promise<GateFacts> {
  const [facts] = await tx.query<[GateFacts]>(
    `SELECT p.transit_alert_at AS "transitAlertAt", (calendar_of(p.return_id)).time_zone AS "timeZone",
            (SELECT a.act_id FROM act a
              WHERE a.return_id = p.return_id AND a.kind = 'gate-check' AND a.payload ->> 'journeyId' = $2 AND a.payload ? 'alerted'
                AND NOT EXISTS (SELECT FROM act g WHERE g.return_id = p.return_id AND g.payload ->> 'clears' = a.act_id::text)) AS "alertingCheckId"
       FROM planned_return p WHERE p.return_id = $1`,
    [returnId, journeyId],
  );
  return facts;
}

/** Runs `work` and undoes whatever it wrote. The transaction stays usable if `work` fails. */
export async function rolledBack(tx: Tx, work: () => Promise<unknown>): Promise<void> {
  await tx.query('SAVEPOINT gate_check');
  try {
    await work();
  } finally {
    await tx.query('ROLLBACK TO SAVEPOINT gate_check');
  }
}
