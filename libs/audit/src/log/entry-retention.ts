/** Reviews, traces, decisions and the audit log are kept that long (docs/operations/retention.md). */
const YEARS_KEPT = 10;

/** What was recorded before this moment may end. */
export function keptSince(now: Date): Date {
  const since = new Date(now);
  since.setUTCFullYear(since.getUTCFullYear() - YEARS_KEPT);
  return since;
}
