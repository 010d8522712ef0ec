import ipaddr from 'ipaddr.js';

const INNER_RANGES = ['loopback', 'private', 'uniqueLocal'];
const FORWARDING_HEADERS = ['forwarded', 'x-forwarded-for', 'x-real-ip', 'via'];

/**
 * Whether a request comes from loopback or a private network without passing a proxy, behind which every client has a private address.
 * Metrics and the raw OpenAPI document are served only to such requests.
 */
export function isFromInside(address: string | undefined, headers: Readonly<Record<string, unknown>>): boolean {
  if (address === undefined || FORWARDING_HEADERS.some((name) => headers[name] !== undefined)) return false;
  return ipaddr.isValid(address) && INNER_RANGES.includes(ipaddr.process(address).range());
}
