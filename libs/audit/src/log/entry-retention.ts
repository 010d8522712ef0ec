/** The retention period of reviews, traces, decisions and the audit log (docs/operations/retention.md). */
const YEARS_KEPT = 10;

/** Returns the cut-off. Anything recorded before it may be deleted. */
export function keptSince(now: Date): Date {
  const since = new Date(now);
  since.setUTCFullYear(since.getUTCFullYear() - YEARS_KEPT);
  return since;
}
