import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { connect } from 'node:tls';
import { DAY_MS } from '@safeguard/contracts';
import { isLoopback, reasonOf } from '../network.js';
import { failed, ok, skipped } from './finding.js';
import type { Finding } from './finding.js';
import type { Check } from './check.service.js';

const NOTICE_DAYS = 14;
const TIMEOUT_MS = 10_000;

function fixFor(code: unknown, host: string): string {
  if (code === 'CERT_HAS_EXPIRED') return 'Renew the certificate, and reload the proxy.';
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return `Give the proxy a certificate that names ${host}.`;
  if (/SELF_SIGNED|UNABLE_TO/.test(String(code)))
    return 'Give the proxy the full chain. For a private certificate authority, name its PEM file in NODE_EXTRA_CA_CERTS.';
  return `Check the DNS entry of ${host}, and start the TLS proxy (deploy/server/nginx.conf).`;
}

async function checkAddress(setting: string, url: URL, now: Date): Promise<Finding> {
  if (url.protocol !== 'https:')
    return isLoopback(url)
      ? skipped(`${url.origin} is reachable only on this machine, and needs none.`)
      : failed(`${url.origin} is not encrypted.`, `Put a TLS proxy in front, and use https in ${setting}.`);
  const host = url.hostname;
  const socket = connect({ host, port: Number(url.port || 443), ...(isIP(host) === 0 ? { servername: host } : {}) });
  try {
    await once(socket, 'secureConnect', { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const until = new Date(socket.getPeerCertificate().valid_to);
    const text = `The certificate of ${url.host} expires on ${until.toISOString().slice(0, 10)}.`;
    return until.getTime() - now.getTime() < NOTICE_DAYS * DAY_MS ? failed(text, fixFor('CERT_HAS_EXPIRED', host)) : ok(text);
  } catch (error) {
    return failed(`${url.host}: ${reasonOf(error)}.`, fixFor((error as NodeJS.ErrnoException).code, host));
  } finally {
    socket.destroy();
  }
}

/** Checks the CA file, because Node only warns about an unusable file and then ignores it. */
function checkCaFile(file: string): Finding {
  try {
    new X509Certificate(readFileSync(file, 'utf8'));
    return ok(`The authorities in ${file} are trusted.`);
  } catch {
    return failed(`${file} cannot be read as a certificate.`, 'Name a readable PEM file in NODE_EXTRA_CA_CERTS.');
  }
}

export const checkCertificates: Check = async ({ settings, now }) => {
  const authority = settings['NODE_EXTRA_CA_CERTS'];
  const addresses = ['GATEWAY_PUBLIC_URL', 'ISSUER_URL'].flatMap((setting) => {
    const url = settings[setting];
    return url ? [checkAddress(setting, new URL(url), now)] : [];
  });
  const findings = [...(authority ? [checkCaFile(authority)] : []), ...(await Promise.all(addresses))];
  return findings.length > 0 ? findings : [skipped('No public address is set.')];
};
