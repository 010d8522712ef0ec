/** The reasons why a delivery failed. The set is closed, because the console explains each reason and its remedy. */
export const FAILURE_REASONS = [
  'not-public',
  'unknown-host',
  'no-connection',
  'too-slow',
  'certificate',
  'redirects',
  'refuses',
  'fails',
  'no-provider',
  'no-text',
  'not-sent',
] as const;
export type FailureReason = (typeof FAILURE_REASONS)[number];

/**
 * Maps the errors of other systems and their client libraries to reasons; the first match wins. In SMTP, 5xx is a refusal and 4xx an error.
 * The patterns also cover deliveries of older releases, which are kept for 90 days. Their failure texts have `answer` instead of `HTTP`,
 * and spell out the reason.
 */
const REASON_PATTERNS: readonly (readonly [RegExp, FailureReason])[] = [
  [/^address not allowed$/, 'not-public'],
  [/^no provider$/, 'no-provider'],
  [/^no text/, 'no-text'],
  [/^ETLS/, 'certificate'],
  [/^(?:HTTP|answer) 3\d\d$/, 'redirects'],
  [/^(?:HTTP|answer) 4\d\d$|^EAUTH|^E[A-Z]+ 5\d\d$/, 'refuses'],
  [/^(?:HTTP|answer) |^E[A-Z]+ 4\d\d$/, 'fails'],
  [/^(?:ENOTFOUND|EAI_AGAIN|EDNS)$/, 'unknown-host'],
  [/TIMED?OUT/i, 'too-slow'],
  [/CERT|SIGNATURE|_TLS_|_SSL_|^EPROTO$/, 'certificate'],
  [/^(?:E[A-Z]+|UND_ERR_\w+)$/, 'no-connection'],
];

/** Returns the reason for a stored failure, which is either a reason already or an external error code. Returns null if nothing failed. */
export function failureReason(failure: string | null): FailureReason | null {
  if (failure === null) return null;
  return FAILURE_REASONS.find((reason) => reason === failure) ?? REASON_PATTERNS.find(([text]) => text.test(failure))?.[1] ?? 'not-sent';
}
