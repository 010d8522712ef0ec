/**
 * The request headers that are forwarded. This is an allowlist, so no header that a client invents (`X-Forwarded-For`, `X-User`,
 * `Connection: …`) reaches a service by oversight.
 */
const REQUEST_HEADERS = [
  'accept',
  'accept-language',
  'authorization',
  'content-disposition',
  'content-encoding',
  'content-type',
  'idempotency-key',
  'if-match',
  'if-none-match',
] as const;

/** The response headers that are forwarded, in addition to the gateway's own. */
const RESPONSE_HEADERS = [
  'allow',
  'cache-control',
  'content-disposition',
  'content-language',
  'content-length',
  'content-type',
  'etag',
  'last-modified',
  'link',
  'location',
  'retry-after',
  'vary',
  'www-authenticate',
  'idempotency-replayed',
] as const;

export type Headers = Record<string, string | string[]>;
type Received = Readonly<Record<string, string | string[] | undefined>>;

function pick(headers: Received, names: readonly string[]): Headers {
  const picked: Headers = {};
  for (const name of names) {
    const value = headers[name];
    if (value !== undefined) picked[name] = value;
  }
  return picked;
}

/** Selects the headers to forward. `own` holds those that the gateway adds. */
export function forwardedRequestHeaders(headers: Received, own: Received, hasBody: boolean): Headers {
  const forwarded = { ...pick(headers, REQUEST_HEADERS), ...pick(own, Object.keys(own)) };
  const length = headers['content-length'];
  if (hasBody && length !== undefined) forwarded['content-length'] = length;
  return forwarded;
}

export function forwardedResponseHeaders(headers: Received): Headers {
  return pick(headers, RESPONSE_HEADERS);
}
