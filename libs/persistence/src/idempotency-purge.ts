import { HOUR_MS } from '@safeguard/contracts';
import { atMostEvery } from '@safeguard/platform';
import type { DueTask } from '@safeguard/platform';
import type { DataSource } from 'typeorm';
import { SYSTEM } from './access-context.js';
import { Transactions } from './transactions.js';

const STEP = 5_000;
const EVERY_MS = HOUR_MS;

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

/** Once an hour: answers remembered for repeated requests go when nobody repeats them any more. */
export const forgetAnswers = (dataSource: DataSource): DueTask => ({
  name: 'remembered answers',
  run: atMostEvery(EVERY_MS, () => purgeIdempotencyKeys(dataSource)),
});
