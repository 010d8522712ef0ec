import { Resolver } from 'node:dns/promises';
import { BlockList, isIP } from 'node:net';
import type { LookupFunction } from 'node:net';
import { proxyingAgent, proxySettings } from '@safeguard/platform';
import type { TunnelTarget } from '@safeguard/platform';
import { buildConnector, EnvHttpProxyAgent, Pool } from 'undici';
import type { Dispatcher } from 'undici';
import { SendFailure } from './send-failure.js';

/** Everything that is not an ordinary address of the public Internet (IANA special-purpose registries, RFC 6890 and its updates). */
const SPECIAL: readonly (readonly [network: string, prefix: number, family: 'ipv4' | 'ipv6'])[] = [
  ['0.0.0.0', 8, 'ipv4'],
  ['10.0.0.0', 8, 'ipv4'],
  ['100.64.0.0', 10, 'ipv4'], // carrier-grade NAT
  ['127.0.0.0', 8, 'ipv4'],
  ['169.254.0.0', 16, 'ipv4'], // link-local, metadata of clouds
  ['172.16.0.0', 12, 'ipv4'],
  ['192.0.0.0', 24, 'ipv4'],
  ['192.0.2.0', 24, 'ipv4'],
  ['192.88.99.0', 24, 'ipv4'],
  ['192.168.0.0', 16, 'ipv4'],
  ['198.18.0.0', 15, 'ipv4'],
  ['198.51.100.0', 24, 'ipv4'],
  ['203.0.113.0', 24, 'ipv4'],
  ['224.0.0.0', 3, 'ipv4'], // multicast, reserved, broadcast
  // Of IPv6 only 2000::/3 is handed out; inside it, what embeds or hides another address.
  ['::', 3, 'ipv6'],
  ['4000::', 2, 'ipv6'],
  ['8000::', 1, 'ipv6'],
  ['2001::', 23, 'ipv6'], // Teredo, ORCHID, benchmarking
  ['2001:db8::', 32, 'ipv6'],
  ['2002::', 16, 'ipv6'], // 6to4
  ['3fff::', 20, 'ipv6'],
];
// A list each: one with both would find every IPv4 address below ::/3, by its IPv4-mapped form.
const special = { ipv4: new BlockList(), ipv6: new BlockList() };
for (const [network, prefix, family] of SPECIAL) special[family].addSubnet(network, prefix, family);

/** IPv4-mapped addresses and NAT64 lie outside 2000::/3, so they are special whatever they embed. */
export function isPublicAddress(address: string): boolean {
  const version = isIP(address);
  const family = version === 4 ? 'ipv4' : 'ipv6';
  return version !== 0 && !special[family].check(address, family);
}

const refused = (): SendFailure => new SendFailure('not-public', { of: 'host' });

/** Which addresses may be reached, and who resolves names. */
interface AddressPolicy {
  readonly resolver: Resolver;
  readonly allows: (address: string) => boolean;
}

const unbracketed = (host: string): string => host.replace(/^\[|\]$/g, '');

/**
 * Looks a name up at the moment of connecting and hands on only what was checked: no second answer can slip in between.
 * Not by `dns.lookup`: the whole process has two threads for that, and anybody may name a host whose name server never answers.
 */
async function checkedAddresses(host: string, { resolver, allows }: AddressPolicy): Promise<readonly [string, ...string[]]> {
  const answers = await Promise.allSettled(
    isIP(host) === 0 ? [resolver.resolve4(host), resolver.resolve6(host)] : [Promise.resolve([host])],
  );
  const [first, ...others] = answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []));
  if (first === undefined) throw new SendFailure('unknown-host', { of: 'host' });
  if (![first, ...others].every(allows)) throw refused();
  return [first, ...others];
}

export const publicLookup =
  (resolver: Resolver, allows = isPublicAddress): LookupFunction =>
  (hostname, options, callback) => {
    checkedAddresses(hostname, { resolver, allows }).then(
      (found) => {
        const addresses = found.map((address) => ({ address, family: isIP(address) }));
        if (options.all === true) callback(null, addresses);
        else callback(null, found[0], isIP(found[0]));
      },
      (error: unknown) => {
        callback(error as SendFailure, '');
      },
    );
  };

/** A proxy is given the checked address, never the name: it might resolve that to an internal host. TLS still verifies the name. */
const checkedTunnel =
  (policy: AddressPolicy): TunnelTarget =>
  async (authority) => {
    const portAt = authority.lastIndexOf(':');
    const [address] = await checkedAddresses(unbracketed(authority.slice(0, portAt)), policy);
    return `${isIP(address) === 6 ? `[${address}]` : address}${authority.slice(portAt)}`;
  };

/** No bound on the connections to a host: webhooks of several people share one, and the sender bounds what each has on its way. */
const TIMEOUTS = { headersTimeout: 15_000, bodyTimeout: 15_000, maxHeaderSize: 16_384, pipelining: 1 } as const;
const CONNECT_MS = 5_000;

/** Connects to public addresses only, directly or through the proxy. A host that is an address is not looked up, so it is checked here. */
export function publicAgent(resolver = new Resolver(), proxy = proxySettings(), allows = isPublicAddress): Dispatcher {
  const direct = buildConnector({ timeout: CONNECT_MS, lookup: publicLookup(resolver, allows) });
  const connect: buildConnector.connector = (options, callback) => {
    const host = unbracketed(options.hostname);
    if (isIP(host) !== 0 && !allows(host)) callback(refused(), null);
    else direct(options, callback);
  };
  return proxyingAgent({ EnvHttpProxyAgent, Pool }, proxy, { ...TIMEOUTS, connect }, checkedTunnel({ resolver, allows }));
}

/** For hosts that the operator named. */
export const anyAgent = (): Dispatcher =>
  proxyingAgent({ EnvHttpProxyAgent, Pool }, proxySettings(), { ...TIMEOUTS, connect: { timeout: CONNECT_MS } });
