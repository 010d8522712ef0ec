import { useDraft } from './form-state.js';
import { mergeFields } from './merge-edits.js';

/**
 * `useDraft` for a form that is sent whole. Untouched fields take the record's current values, so that a colleague's changes are not
 * overwritten.
 */
export function useDraftOverRecord<T extends Readonly<Record<string, unknown>>>(
  name: string,
  now: T,
): readonly [T, (value: T) => void, () => void] {
  const [{ was, typed }, saveDraft, clearDraft] = useDraft(name, { was: now, typed: now });
  return [mergeFields(was, typed, now), (next) => saveDraft({ was: now, typed: next }), clearDraft];
}
