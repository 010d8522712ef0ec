import type { FirstMatch } from '../rulebook/rulebook-content.js';

/** Returns the level of the first matching row. The last row is always `otherwise`, which the tables' property tests check. */
export function firstMatch<L extends string, C>(table: FirstMatch<L, C>, matches: (clause: C) => boolean): L {
  for (const row of table) {
    if ('otherwise' in row || row.anyOf.some(matches)) return row.level;
  }
  throw new Error('a level table has no last row');
}
