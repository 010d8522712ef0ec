import { isRecord } from '../validation/declared-fields.js';

/** Each limit is well above what any declared body may hold. */
const MAX_MEMBERS = 500;
const MAX_ITEMS = 2_000;
const MAX_VALUES = 20_000;

export interface OversizedPart {
  readonly path: readonly string[];
  readonly detail: string;
}

/**
 * Finds the first part of a body that is too large to validate. The validator visits every item of an overlong list, and compares all names
 * of an object pairwise. One megabyte could take a minute, or all memory.
 */
export function oversizedPart(body: unknown): OversizedPart | undefined {
  let values = 0;
  const visit = (value: unknown, path: readonly string[]): OversizedPart | undefined => {
    if (Array.isArray(value) && value.length > MAX_ITEMS) return { path, detail: 'holds too many items' };
    const members = Array.isArray(value) || isRecord(value) ? Object.entries(value) : [];
    if (isRecord(value) && members.length > MAX_MEMBERS) return { path, detail: 'holds too many fields' };
    values += members.length;
    if (values > MAX_VALUES) return { path: [], detail: `may hold ${String(MAX_VALUES)} values in all` };
    for (const [name, member] of members) {
      const found = typeof member === 'object' ? visit(member, [...path, name]) : undefined;
      if (found !== undefined) return found;
    }
    return undefined;
  };
  return visit(body, []);
}
