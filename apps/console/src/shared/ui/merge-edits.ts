type Fields = Readonly<Record<string, unknown>>;

/** Serialises with sorted keys, because the database stores an object's keys in its own order. */
export const canonicalJson = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part) ? Object.fromEntries(Object.entries(part).sort()) : part,
  );

/** Applies the user's additions, changes and removals since `was` to the list as it is `now`. A colleague's entries are kept. */
export function mergeList<T>(
  was: readonly T[],
  edited: readonly T[],
  now: readonly T[],
  nameOf: (entry: T) => string = canonicalJson,
): T[] {
  const contains = (list: readonly T[], entry: T): boolean => list.some((each) => nameOf(each) === nameOf(entry));
  const isTouched = (entry: T): boolean => !was.some((each) => canonicalJson(each) === canonicalJson(entry));
  return [
    ...edited.filter((entry) => isTouched(entry) || contains(now, entry)),
    ...now.filter((entry) => !contains([...was, ...edited], entry)),
  ];
}

/** Applies the fields that the user changed to the record as it is `now`. */
export function mergeFields<T extends Fields>(was: T, edited: T, now: T): T {
  return {
    ...now,
    ...Object.fromEntries(Object.entries(edited).filter(([name, value]) => canonicalJson(value) !== canonicalJson(was[name]))),
  };
}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? (value as unknown[]) : []);

/** Returns the edited facts. Lists are sent whole, so they are merged with entries that were added since. */
export function mergeFacts<T extends Fields>(was: Fields, edited: T, now: Fields): T {
  const merge = ([fact, value]: [string, unknown]): [string, unknown] => {
    if (value === undefined || ![value, now[fact]].some(Array.isArray)) return [fact, value];
    const list = mergeList(listOf(was[fact]), listOf(value), listOf(now[fact]));
    return [fact, list.length === 0 ? 'unknown' : list];
  };
  return Object.fromEntries(Object.entries(edited).map(merge)) as T;
}
