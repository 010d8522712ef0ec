import { useEffect, useState } from 'react';

/** Kept in memory only, because search text may contain a name. */
const remembered = new Map<string, unknown>();

/** `useState` for a list's filter or order: the user who comes back from a case finds the list as they left it. */
export function useRemembered<T>(name: string, initial: T): readonly [T, (value: T) => void] {
  const [value, setValue] = useState(() => (remembered.get(name) as T | undefined) ?? initial);
  useEffect(() => void remembered.set(name, value), [name, value]);
  return [value, setValue];
}
