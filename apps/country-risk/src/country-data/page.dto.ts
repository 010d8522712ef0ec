import { isUuid } from '@safeguard/contracts';
import { badCursor, decodeCursor, encodeCursor } from '@safeguard/persistence';
import type { CursorValue } from '@safeguard/persistence';
import type { PageQuery } from '@safeguard/platform';

/** Returns the id before which the page begins, or null for the first page. */
export function beforeOf({ cursor }: PageQuery): string | null {
  if (cursor === undefined) return null;
  const [before] = decodeCursor(cursor, 1);
  if (!isUuid(before)) throw badCursor();
  return before;
}

/** Returns the rank and id before which the page begins, or null for the first page. Used for lists that are sorted by rank first. */
export function rankedBeforeOf({ cursor }: PageQuery): [rank: number, id: string] | null {
  if (cursor === undefined) return null;
  const [rank, before] = decodeCursor(cursor, 2);
  if (typeof rank !== 'number' || !isUuid(before)) throw badCursor();
  return [rank, before];
}

/** Builds a page from rows that were read with a limit of one more than the page size. */
export function pageOf<T>(
  rows: readonly T[],
  limit: number,
  cursorOf: (row: T) => string | CursorValue[],
): { items: readonly T[]; next: string | null } {
  const last = rows.at(limit - 1);
  return { items: rows.slice(0, limit), next: rows.length > limit && last !== undefined ? encodeCursor([cursorOf(last)].flat()) : null };
}
