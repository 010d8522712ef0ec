import { useEffect } from 'react';

/** Outlives its screen, as what was typed does: a look elsewhere is no reading of what came meanwhile. */
const read = new Map<string, unknown>();

/** What was last read under this name. */
export const asRead = <T>(name: string) => ({
  get: () => read.get(name) as T | undefined,
  set: (anew: T | undefined): void => void read.set(name, anew),
});

/**
 * What something was when it was first shown, whatever is fetched behind the reader's back: an act that reassures names that. It is
 * `set` anew where they are told of the change; to undefined where they are done.
 */
export function useAsRead<T>(name: string, shown: T | undefined) {
  useEffect(() => {
    if (read.get(name) === undefined) read.set(name, shown);
  }, [name, shown]);
  return asRead<T>(name);
}
