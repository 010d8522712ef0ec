import type { DueTask } from '@safeguard/platform';
import type { DataSource } from 'typeorm';
import { SYSTEM } from './access-context.js';
import { Transactions } from './transactions.js';

const STEP = 5_000;

/** Deletes a portion of the keys older than `hours`, so that the table stays bounded; returns how many. */
export async function purgeIdempotencyKeys(dataSource: DataSource, hours = 72): Promise<number> {
  const [, deleted] = await new Transactions(dataSource).run(SYSTEM, (tx) =>
    tx.query<[unknown, number]>(
      `DELETE FROM idempotency_key WHERE ctid = ANY (ARRAY(
           SELECT ctid FROM idempotency_key WHERE created_at < now() - make_interval(hours => $1) LIMIT $2))`,
      [hours, STEP],
    ),
  );
  return deleted;
}

export const purgeAnswersTask = (dataSource: DataSource): DueTask => ({
  id: 'remembered answers',
  every: '1h',
  description: 'Deletes the responses stored for `Idempotency-Key` after 72 hours.',
  run: () => purgeIdempotencyKeys(dataSource),
});
