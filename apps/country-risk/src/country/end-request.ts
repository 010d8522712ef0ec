/**
 * Whether the end of a row is asked for at a moment (a parameter, such as `$2`). Two analysts must have judged the same situation: a request
 * outlasts a weekend and no more. The database holds the same hours.
 */
export const isEndAsked = (at: `$${number}`): string => `coalesce(${at}::timestamptz < end_asked_at + interval '72 hours', false)`;

/** What is said of a request, or null where it has lapsed. */
export const whileEndAsked = (at: `$${number}`, said: string): string => `CASE WHEN ${isEndAsked(at)} THEN ${said} END`;

/** Assignments that leave a row as if nobody had asked: the database then refuses its end. */
export const NO_END_ASKED = 'end_asked_by = NULL, end_asked_person = NULL, end_asked_reason = NULL, end_asked_at = NULL';
