import { isUuid } from '@safeguard/contracts';
import { badCursor, decodeCursor, encodeCursor } from '@safeguard/persistence';
import type { CursorValue } from '@safeguard/persistence';
import type { PageQuery } from '@safeguard/platform';

/** The id a page begins before; null: the first page. */
export function beforeOf({ cursor }: PageQuery): string | null {
  if (cursor === undefined) return null;
  const [before] = decodeCursor(cursor, 1);
  if (!isUuid(before)) throw badCursor();
  return before;
}

/** The same in a list that is ordered by a rank first. */
export function rankedBeforeOf({ cursor }: PageQuery): [rank: number, id: string] | null {
  if (cursor === undefined) return null;
  const [rank, before] = decodeCursor(cursor, 2);
  if (typeof rank !== 'number' || !isUuid(before)) throw badCursor();
  return [rank, before];
}

/** A page of rows that were read with one more than its limit. */
export function pageOf<T>(
  rows: readonly T[],
  limit: number,
  placeOf: (row: T) => string | CursorValue[],
): { items: readonly T[]; next: string | null } {
  const last = rows.at(limit - 1);
  return { items: rows.slice(0, limit), next: rows.length > limit && last !== undefined ? encodeCursor([placeOf(last)].flat()) : null };
}
