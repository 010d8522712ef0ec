/** The wait that a `Retry-After` header asks for, in seconds or as an HTTP date. Null if it is absent or unreadable. */
export function retryAfterMs(header: unknown, now: Date, longestMs: number): number | null {
  if (typeof header !== 'string') return null;
  const wait = /^\d+$/.test(header) ? Number(header) * 1_000 : Date.parse(header) - now.getTime();
  return Number.isNaN(wait) ? null : Math.min(Math.max(wait, 0), longestMs);
}
