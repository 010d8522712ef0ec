import { isIP } from 'node:net';
import ipaddr from 'ipaddr.js';
import { isFromInside } from './from-inside.js';

/**
 * Set by the gateway, because only the gateway knows the client's address. Every other service reads the client's network from this header.
 */
export const CLIENT_NETWORK_HEADER = 'x-client-network';
const NETWORK = /^[0-9a-f.:]{2,40}\/\d{2}$/;

/**
 * Returns an address's network: /24, or /48 for IPv6. That lets an audit log tell offices and providers apart without identifying anybody's
 * home.
 */
export function networkOf(address: string | undefined): string | undefined {
  if (address === undefined || isIP(address) === 0) return undefined;
  const parsed = ipaddr.process(address);
  if ('octets' in parsed) return `${parsed.octets.slice(0, 3).join('.')}.0/24`;
  return `${parsed.toNormalizedString().split(':', 3).join(':')}::/48`;
}

/**
 * Returns a request's client network, from the gateway's header or else from the connection's address. The header is trusted only from the
 * internal network, and a request through a proxy never counts as internal.
 */
export function clientNetwork(headers: Readonly<Record<string, unknown>>, address: string | undefined): string | undefined {
  const forwarded = headers[CLIENT_NETWORK_HEADER];
  return typeof forwarded === 'string' && NETWORK.test(forwarded) && isFromInside(address, headers) ? forwarded : networkOf(address);
}
