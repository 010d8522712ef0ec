import { encodeCursor } from '@safeguard/persistence';

export const PAGE_SIZE = 50;

/** Returns one page of `rows`, which must have been fetched with one row more than `limit`. */
export function pageOf<Row>(
  rows: readonly Row[],
  limit: number,
  positionOf: (row: Row) => readonly [at: Date, id: string],
): { readonly items: Row[]; readonly next: string | null } {
  const last = rows.length > limit ? rows[limit - 1] : undefined;
  if (last === undefined) return { items: [...rows], next: null };
  const [at, id] = positionOf(last);
  return { items: rows.slice(0, limit), next: encodeCursor([at.toISOString(), id]) };
}
