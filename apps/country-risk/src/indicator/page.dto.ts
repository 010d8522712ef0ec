import { isUuid } from '@safeguard/contracts';
import { decodeCursor, encodeCursor } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import type { PageQuery } from '@safeguard/platform';

/** The id a page begins before; null: the first page. */
export function beforeOf({ cursor }: PageQuery): string | null {
  if (cursor === undefined) return null;
  const [before] = decodeCursor(cursor, 1);
  if (!isUuid(before)) throw new Problem('bad-cursor', 400, 'The cursor is not one that a list of this service gave.');
  return before;
}

/** A page of rows that were read with one more than its limit. */
export function pageOf<T>(rows: readonly T[], limit: number, idOf: (row: T) => string): { items: readonly T[]; next: string | null } {
  const last = rows.at(limit - 1);
  return { items: rows.slice(0, limit), next: rows.length > limit && last !== undefined ? encodeCursor([idOf(last)]) : null };
}
