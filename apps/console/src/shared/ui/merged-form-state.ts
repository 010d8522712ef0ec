import { useKept } from './form-state.js';
import { fieldsOver } from './merge-edits.js';

/** `useKept` for a form that is sent whole: what was not touched follows the record, or it would undo what a colleague has changed since. */
export function useKeptOver<T extends Readonly<Record<string, unknown>>>(
  name: string,
  now: T,
): readonly [T, (value: T) => void, () => void] {
  const [{ was, typed }, keep, forget] = useKept(name, { was: now, typed: now });
  return [fieldsOver(was, typed, now), (next) => keep({ was: now, typed: next }), forget];
}
