/** Why something was not delivered. A closed set: the console says of each what happened and what to do. */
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
 * What other systems and the libraries that talk to them answer; the first that fits. Of SMTP a 5 is a refusal and a 4 an error.
 * Deliveries of older versions, which are kept for 90 days, say `answer` for `HTTP`, and the reasons of their own in words.
 */
const TECHNICAL: readonly (readonly [RegExp, FailureReason])[] = [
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

/** Of a failure as it is on record: one of the reasons itself, or what came from outside. Null where nothing failed. */
export function failureReason(failure: string | null): FailureReason | null {
  if (failure === null) return null;
  return FAILURE_REASONS.find((reason) => reason === failure) ?? TECHNICAL.find(([text]) => text.test(failure))?.[1] ?? 'not-sent';
}
