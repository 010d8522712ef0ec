import { Resolver } from 'node:dns/promises';
import { isIP } from 'node:net';
import type { LookupFunction } from 'node:net';
import { proxyingAgent, proxySettings } from '@safeguard/platform';
import type { TunnelTarget } from '@safeguard/platform';
import ipaddr from 'ipaddr.js';
import { buildConnector, EnvHttpProxyAgent, Pool } from 'undici';
import type { Dispatcher } from 'undici';
import { SendFailure } from './send-failure.js';

/** Only this part of IPv6 is allocated. IPv4-mapped addresses and NAT64 lie outside it, whatever they embed. */
const GLOBAL_IPV6 = ipaddr.IPv6.parseCIDR('2000::/3');

/** Whether it is an ordinary address of the public Internet, outside IANA's special-purpose ranges. */
export function isPublicAddress(address: string): boolean {
  if (isIP(address) === 0) return false;
  const parsed = ipaddr.parse(address);
  return parsed.range() === 'unicast' && ('octets' in parsed || parsed.match(GLOBAL_IPV6));
}

const refused = (): SendFailure => new SendFailure('not-public', { of: 'host' });

/** The addresses that may be reached, and the resolver for names. */
interface AddressPolicy {
  readonly resolver: Resolver;
  readonly allows: (address: string) => boolean;
}

const unbracketed = (host: string): string => host.replace(/^\[|\]$/g, '');

/**
 * Resolves a name at connection time and returns only checked addresses, so that a second DNS response cannot replace them. It avoids
 * `dns.lookup`, for which the process has only two threads: any user can name a host whose name server never responds.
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

/** Gives a proxy the checked address, because it might resolve the name to an internal host. TLS still verifies the name. */
const checkedTunnel =
  (policy: AddressPolicy): TunnelTarget =>
  async (authority) => {
    const portAt = authority.lastIndexOf(':');
    const [address] = await checkedAddresses(unbracketed(authority.slice(0, portAt)), policy);
    return `${isIP(address) === 6 ? `[${address}]` : address}${authority.slice(portAt)}`;
  };

/**
 * Connections per host are not limited. Several users' webhooks can share a host, and the sender limits each webhook's concurrent requests.
 */
const TIMEOUTS = { headersTimeout: 15_000, bodyTimeout: 15_000, maxHeaderSize: 16_384, pipelining: 1 } as const;
const CONNECT_MS = 5_000;

/** Connects to public addresses only, directly or through the proxy. An IP literal is never resolved, so it is checked here. */
export function publicAgent(resolver = new Resolver(), proxy = proxySettings(), allows = isPublicAddress): Dispatcher {
  const direct = buildConnector({ timeout: CONNECT_MS, lookup: publicLookup(resolver, allows) });
  const connect: buildConnector.connector = (options, callback) => {
    const host = unbracketed(options.hostname);
    if (isIP(host) !== 0 && !allows(host)) callback(refused(), null);
    else direct(options, callback);
  };
  return proxyingAgent({ EnvHttpProxyAgent, Pool }, proxy, { ...TIMEOUTS, connect }, checkedTunnel({ resolver, allows }));
}

/** Connects to any address. It is meant for hosts that the operator configured. */
export const unrestrictedAgent = (): Dispatcher =>
  proxyingAgent({ EnvHttpProxyAgent, Pool }, proxySettings(), { ...TIMEOUTS, connect: { timeout: CONNECT_MS } });
