import { isDeepStrictEqual } from 'node:util';

/** What an action changed, for the audit log: each field with its old and new value. Null means no value. */
export type Changes = Readonly<Record<string, readonly [before: unknown, after: unknown]>>;

const IGNORED_FIELDS = ['version'];

/** `after` must name every field that may have changed. */
export function changesBetween(before: object, after: object): Changes {
  const old = new Map<string, unknown>(Object.entries(before));
  return Object.fromEntries(
    Object.entries(after)
      .map(([name, value]: [string, unknown]) => [name, [old.get(name) ?? null, value ?? null]] as const)
      .filter(([name, [was, is]]) => !IGNORED_FIELDS.includes(name) && !isDeepStrictEqual(was, is)),
  );
}
