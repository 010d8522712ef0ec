/**
 * Returns SQL that tests whether a request to end the row is pending at the time in a parameter, such as `$2`. A request expires after 72
 * hours, so that both analysts judge the same situation. The database enforces the same limit.
 */
export const isEndRequested = (at: `$${number}`): string => `coalesce(${at}::timestamptz < end_asked_at + interval '72 hours', false)`;

/** Returns SQL that yields the expression while the end request is pending, and null otherwise. */
export const whileEndRequested = (at: `$${number}`, expression: string): string => `CASE WHEN ${isEndRequested(at)} THEN ${expression} END`;

/** SQL assignments that clear an end request. The database then refuses to end the row. */
export const CLEAR_END_REQUEST = 'end_asked_by = NULL, end_asked_person = NULL, end_asked_reason = NULL, end_asked_at = NULL';
