import type { AlertCode } from '@safeguard/contracts';

/** A crisis on the way, support that is lost, somebody who did not arrive or is in danger, a message that lies unread: not over by being taken on. */
export const LASTING: readonly AlertCode[] = ['AL-08', 'AL-10', 'AL-17', 'AL-19', 'AL-33'];

/** An objection that is overdue, somebody who is missing: intake clears them, so one that is not closed still holds. */
const UNTIL_CLEARED: readonly AlertCode[] = ['AL-12', 'AL-20'];

/** In SQL, of `alert a`: taken on, and not to leave with whoever did. An AL-36 for another reason tells of one act, and nothing ends it. */
export const IS_IN_HAND = `a.state = 'acknowledged' AND (a.code = ANY ('{${[...LASTING, ...UNTIL_CLEARED].join()}}')
  OR a.code = 'AL-36' AND a.reasons && '{not-safe,without-parent,child-stays}')`;
