import { addDaysTo, dayOf } from '@safeguard/contracts';
import { FieldProblems } from '@safeguard/platform';

/** Returns the day of a note's event, or today if none is given. Throws 422 `invalid-fields` for a future day. */
export function dayOfNote(happenedOn: string | undefined, now: Date): string {
  // Allows tomorrow's date, because east of UTC it may already be tomorrow.
  if (happenedOn !== undefined && happenedOn > dayOf(addDaysTo(now, 1)))
    throw new FieldProblems([{ pointer: '#/happenedOn', rule: 'not-in-future', detail: 'must be today or an earlier day' }]);
  return happenedOn ?? dayOf(now);
}
