import { useCallback, useSyncExternalStore } from 'react';

/** What was typed and not sent, by a name of the form. It lives as long as the page, and nowhere else. */
const typed = new Map<string, unknown>();
const forms = new Set<() => void>();

function watch(form: () => void): () => void {
  forms.add(form);
  return () => forms.delete(form);
}
const tellForms = (): void => forms.forEach((form) => form());

export const isAnythingTyped = (): boolean => typed.size > 0;

addEventListener('beforeunload', (event) => {
  if (isAnythingTyped()) event.preventDefault();
});

/** When somebody else sits down: nothing of the one before is left. */
export function forgetAllTyped(): void {
  typed.clear();
}

/** Whether something about a case was typed and not sent: the names of its forms hold its reference. */
export const isTypedAbout = (caseRef: string): boolean => [...typed.keys()].some((name) => name.includes(caseRef));

/** For what ends after its form has gone: changes what is kept by then. Undefined is nothing. */
export function changeKept<T>(name: string, change: (kept: T | undefined) => T | undefined): void {
  const next = change(typed.get(name) as T | undefined);
  if (next === undefined) typed.delete(name);
  else typed.set(name, next);
  tellForms();
}

/**
 * State of a form that outlives its screen: whoever looks something up elsewhere finds it as they left it. Forms of one name show the
 * same; where nothing was typed, `initial` as it is now.
 */
export function useKept<T>(name: string, initial: T): readonly [T, (value: T) => void, () => void] {
  const value = useSyncExternalStore(watch, () => typed.get(name)) as T | undefined;
  const keep = useCallback(
    (next: T) => {
      typed.set(name, next);
      tellForms();
    },
    [name],
  );
  const forget = useCallback(() => {
    typed.delete(name);
    tellForms();
  }, [name]);
  return [value ?? initial, keep, forget];
}
