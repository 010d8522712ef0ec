import type { AlertCode } from '@safeguard/contracts';

/** A crisis on the way, support that is lost, somebody who did not arrive or is in danger, a message that lies unread: not over by being taken on. */
export const LASTING: readonly AlertCode[] = ['AL-08', 'AL-10', 'AL-17', 'AL-19', 'AL-33'];
