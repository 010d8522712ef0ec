import type { AlertCode } from '@safeguard/contracts';

/**
 * Alerts whose cause does not end with acknowledgement: a country crisis, lost support, a missed arrival, danger, or an unprocessed
 * message.
 */
export const LASTING_ALERTS: readonly AlertCode[] = ['AL-08', 'AL-10', 'AL-17', 'AL-19', 'AL-33'];

/** The alerts for an overdue objection and a missing person. Intake clears them, so an alert that is not closed still applies. */
const UNTIL_CLEARED: readonly AlertCode[] = ['AL-12', 'AL-20'];

/**
 * SQL condition: `alert a` is acknowledged, and must be raised again if that user leaves. AL-36 for any other reason reports a single
 * action and is never cleared.
 */
export const IS_ACKNOWLEDGED_AND_LASTING = `a.state = 'acknowledged' AND (a.code = ANY ('{${[...LASTING_ALERTS, ...UNTIL_CLEARED].join()}}')
  OR a.code = 'AL-36' AND a.reasons && '{not-safe,without-parent,child-stays}')`;
