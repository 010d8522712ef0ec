import type { Tx } from '@safeguard/persistence';
import type { ActKind } from './act-kind.js';

export interface ActRow {
  readonly actId: string;
  readonly returnId: string;
  readonly kind: ActKind;
  readonly whose: string;
  readonly recordedBy: string;
  readonly organisation: string;
  readonly channel: string;
  readonly happenedAt: Date;
  readonly recordedAt: Date;
  readonly sealed: Buffer | null;
  readonly textMark: string | null;
  readonly payload: Readonly<Record<string, unknown>>;
  readonly retracts: string | null;
}

export async function insertAct(tx: Tx, act: ActRow): Promise<void> {
  await tx.query(
    `INSERT INTO act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at,
                      sealed, text_mark, payload, retracts)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)`,
    [
      act.actId,
      act.returnId,
      act.kind,
      act.whose,
      act.recordedBy,
      act.organisation,
      act.channel,
      act.happenedAt,
      act.recordedAt,
      act.sealed,
      act.textMark,
      JSON.stringify(act.payload),
      act.retracts,
    ],
  );
}

/**
 * The tables that hold an action's effect, which the guards and the state derivation read. All are insert-only and carry `return_id` and
 * `act_id`.
 */
export type EffectTable =
  | 'decision'
  | 'approval'
  | 'lift'
  | 'notified'
  | 'refusal_outcome'
  | 'objection'
  | 'objection_resolution'
  | 'stop'
  | 'stop_end'
  | 'recheck'
  | 'service_choice'
  | 'departure'
  | 'departure_event'
  | 'family_separation'
  | 'withdrawal'
  | 'closing'
  | 'assignment';

/** Inserts an effect row. Column names come from application code, never from a request. */
export async function insertEffect(tx: Tx, table: EffectTable, row: Readonly<Record<string, unknown>>): Promise<void> {
  const columns = Object.keys(row);
  const places = columns.map((_, index) => `$${String(index + 1)}`);
  await tx.query(`INSERT INTO ${table} (${columns.join(', ')}) VALUES (${places.join(', ')})`, Object.values(row));
}
