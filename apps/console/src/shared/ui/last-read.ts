import { useEffect } from 'react';

/** The last-read values. They persist across screens, because visiting another screen does not mean that the user has read the changes. */
const read = new Map<string, unknown>();

/** Accesses the value that was last read under this name. */
export const lastReadValue = <T>(name: string) => ({
  get: () => read.get(name) as T | undefined,
  set: (value: T | undefined): void => void read.set(name, value),
});

/**
 * Remembers a value as it was first shown, despite background refetches. An action that clears a concern sends this value as what the user
 * has read. Call `set` with the new value once the user is told of a change, or with undefined when they are done.
 */
export function useLastRead<T>(name: string, shown: T | undefined) {
  useEffect(() => {
    if (read.get(name) === undefined) read.set(name, shown);
  }, [name, shown]);
  return lastReadValue<T>(name);
}
