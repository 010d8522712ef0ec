import type { Tx } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { AddedPublisher } from './added-publisher.entity.js';

/** @param lock Take this lock before any profile lock, as an import of the publisher does. */
export async function findPublisher(tx: Tx, publisherId: string, lock?: 'lock'): Promise<AddedPublisher> {
  const found = await tx
    .getRepository(AddedPublisher)
    .findOne({ where: { publisherId }, ...(lock === undefined ? {} : { lock: { mode: 'pessimistic_write' } }) });
  if (found === null) throw new Problem('not-found', 404, 'There is no such publisher.');
  return found;
}

export async function updatePublisher(
  tx: Tx,
  publisherId: string,
  change: Partial<Omit<AddedPublisher, 'rule' | 'firstEdition'>>,
): Promise<void> {
  await tx.getRepository(AddedPublisher).update({ publisherId }, change);
}
