import { isIPv4, isIPv6 } from 'node:net';
import { isFromInside } from './from-inside.js';

/** Set by the gateway, which alone sees who connects; every other service takes it from there. */
export const CLIENT_NETWORK_HEADER = 'x-client-network';
const NETWORK = /^[0-9a-f.:]{2,40}\/\d{2}$/;

/**
 * The network that an address belongs to: /24, or /48 for IPv6. It tells the office from elsewhere and one provider from another, which
 * is what an audit log is asked, and points at nobody's home.
 */
export function networkOf(address: string | undefined): string | undefined {
  const plain = address?.replace(/^::ffff:(?=\d+\.)/, '') ?? '';
  if (isIPv4(plain)) return `${plain.split('.').slice(0, 3).join('.')}.0/24`;
  if (!isIPv6(plain)) return undefined;
  const [head = '', tail] = plain.toLowerCase().split('%', 1).join('').split('::');
  const groups = head === '' ? [] : head.split(':');
  const missing = tail === undefined ? 0 : 8 - groups.length - tail.split(':').filter((group) => group !== '').length;
  const full = [...groups, ...Array.from({ length: missing }, () => '0'), ...(tail ?? '').split(':')];
  return `${full
    .slice(0, 3)
    .map((group) => group.replace(/^0+(?=.)/, ''))
    .join(':')}::/48`;
}

/**
 * Where a request comes from: as the gateway says it, or where it comes from when nobody is in between. Only what is inside speaks for
 * others, and whoever comes through a proxy is not inside, whatever their address.
 */
export function clientNetwork(headers: Readonly<Record<string, unknown>>, address: string | undefined): string | undefined {
  const said = headers[CLIENT_NETWORK_HEADER];
  return typeof said === 'string' && NETWORK.test(said) && isFromInside(address, headers) ? said : networkOf(address);
}
