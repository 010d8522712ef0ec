import type { Tx } from '@safeguard/persistence';

export interface ActiveStop {
  readonly stopId: string;
  readonly stoppedBy: string;
  readonly actId: string;
  readonly cause: string;
  readonly stoppedAt: Date;
  readonly whose: string;
  /** Who requested the stop, according to the action. An officer may record a stop for the person. */
  readonly requestedBy: string | null;
  readonly organisation: string | null;
  /** The encrypted reasons for the stop. */
  readonly sealed: Buffer | null;
  readonly wordsLost: boolean;
}

export interface LiftedStop extends ActiveStop {
  readonly liftedAt: Date;
  readonly liftingActId: string;
  readonly liftingSealed: Buffer | null;
}

const STOP_COLUMNS = `s.stop_id AS "stopId", s.stopped_by AS "stoppedBy", s.act_id AS "actId", s.cause, s.stopped_at AS "stoppedAt",
  s.stopped_role AS whose, w.whose AS "requestedBy", w.organisation, w.sealed, (w.payload ? 'wordsLost') IS TRUE AS "wordsLost"`;

/**
 * Returns the active stops, including those whose end was retracted. Holds for a linked case or a referral are left out, because they end
 * differently.
 */
export function activeStops(tx: Tx, returnId: string): Promise<ActiveStop[]> {
  return tx.query<ActiveStop[]>(
    `SELECT ${STOP_COLUMNS}
       FROM stop s LEFT JOIN act w ON w.return_id = s.return_id AND w.act_id = s.act_id
      WHERE s.return_id = $1 AND s.cause NOT IN ('same-person', 'referral')
        AND NOT EXISTS (SELECT FROM stop_end e WHERE e.stop_id = s.stop_id
                          AND NOT EXISTS (SELECT FROM act a WHERE a.return_id = s.return_id AND a.retracts = e.act_id))
      ORDER BY s.stopped_at, s.stop_id`,
    [returnId],
  );
}

/** Stops that were lifted since the latest approval, or all lifted stops of a return that was never approved. */
export function liftedStops(tx: Tx, returnId: string): Promise<LiftedStop[]> {
  return tx.query<LiftedStop[]>(
    `SELECT ${STOP_COLUMNS}, e.ended_at AS "liftedAt", e.act_id AS "liftingActId", l.sealed AS "liftingSealed"
       FROM stop s JOIN stop_end e ON e.return_id = s.return_id AND e.stop_id = s.stop_id
       LEFT JOIN act w ON w.return_id = s.return_id AND w.act_id = s.act_id
       LEFT JOIN act l ON l.return_id = e.return_id AND l.act_id = e.act_id
      WHERE s.return_id = $1 AND s.cause NOT IN ('same-person', 'referral')
        AND NOT EXISTS (SELECT FROM act a WHERE a.return_id = s.return_id AND a.retracts = e.act_id)
        AND NOT EXISTS (SELECT FROM approval p WHERE p.return_id = s.return_id AND p.recorded_at > e.ended_at)
      ORDER BY s.stopped_at, s.stop_id`,
    [returnId],
  );
}
