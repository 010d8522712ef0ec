import type { Tx } from '@safeguard/persistence';
import type { AddedIndicator } from './added-indicator.js';

export function addedIndicators(tx: Tx): Promise<AddedIndicator[]> {
  return tx.query(`SELECT rule, status = 'active' AS "isActive" FROM added_publisher WHERE confirmed_by IS NOT NULL`);
}
