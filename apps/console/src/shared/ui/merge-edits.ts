type Fields = Readonly<Record<string, unknown>>;

/** The database keeps the parts of a place in an order of its own. */
export const written = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part) ? Object.fromEntries(Object.entries(part).sort()) : part,
  );

/** What somebody added to a list as it `was`, changed in it or took out, done to the list as it is `now`: a colleague's entry stays. */
export function listOver<T>(was: readonly T[], typed: readonly T[], now: readonly T[], nameOf: (entry: T) => string = written): T[] {
  const names = (list: readonly T[], entry: T): boolean => list.some((each) => nameOf(each) === nameOf(entry));
  const isTouched = (entry: T): boolean => !was.some((each) => written(each) === written(entry));
  return [...typed.filter((entry) => isTouched(entry) || names(now, entry)), ...now.filter((entry) => !names([...was, ...typed], entry))];
}

/** The fields that somebody changed, over all others as they are `now`. */
export function fieldsOver<T extends Fields>(was: T, typed: T, now: T): T {
  return { ...now, ...Object.fromEntries(Object.entries(typed).filter(([name, value]) => written(value) !== written(was[name]))) };
}

const listOf = (said: unknown): readonly unknown[] => (Array.isArray(said) ? (said as unknown[]) : []);

/** The facts that were typed; those that are lists are sent whole, and so take in what came to them since. */
export function factsOver<T extends Fields>(was: Fields, typed: T, now: Fields): T {
  const over = ([fact, said]: [string, unknown]): [string, unknown] => {
    if (said === undefined || ![said, now[fact]].some(Array.isArray)) return [fact, said];
    const list = listOver(listOf(was[fact]), listOf(said), listOf(now[fact]));
    return [fact, list.length === 0 ? 'unknown' : list];
  };
  return Object.fromEntries(Object.entries(typed).map(over)) as T;
}
