import type { Tx } from '@safeguard/persistence';

export interface StandingStop {
  readonly stopId: string;
  readonly stoppedBy: string;
  readonly actId: string;
  readonly cause: string;
  readonly stoppedAt: Date;
  readonly whose: string;
  /** Its reasons. */
  readonly sealed: Buffer | null;
  readonly wordsLost: boolean;
}

/** Stops that nobody has ended; an end taken back lets its stop stand again. Holds for a linked case or a referral end in their own way. */
export function standingStops(tx: Tx, returnId: string): Promise<StandingStop[]> {
  return tx.query<StandingStop[]>(
    `SELECT s.stop_id AS "stopId", s.stopped_by AS "stoppedBy", s.act_id AS "actId", s.cause, s.stopped_at AS "stoppedAt", s.stopped_role AS whose,
            w.sealed, (w.payload ? 'wordsLost') IS TRUE AS "wordsLost"
       FROM stop s LEFT JOIN act w ON w.return_id = s.return_id AND w.act_id = s.act_id
      WHERE s.return_id = $1 AND s.cause NOT IN ('same-person', 'referral')
        AND NOT EXISTS (SELECT FROM stop_end e WHERE e.stop_id = s.stop_id
                          AND NOT EXISTS (SELECT FROM act a WHERE a.return_id = s.return_id AND a.retracts = e.act_id))
      ORDER BY s.stopped_at, s.stop_id`,
    [returnId],
  );
}
