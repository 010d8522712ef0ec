import type { Caller } from '@safeguard/identity';
import type { FastifyRequest } from 'fastify';
import { createHash } from 'node:crypto';

/** The header in which a proxy forwards the client's DER certificate, as a structured field (RFC 9440). */
const CERTIFICATE = /^:([A-Za-z0-9+/]+={0,2}):$/;

/**
 * Reads the client certificate, but only from a trusted proxy. Fastify lists several addresses in `ips` only if it trusts the connecting
 * address.
 */
function certificateOf({ headers, ips }: FastifyRequest): Buffer | undefined {
  const field = headers['client-cert'];
  const encoded = typeof field === 'string' && (ips?.length ?? 0) > 1 ? CERTIFICATE.exec(field)?.[1] : undefined;
  return encoded === undefined ? undefined : Buffer.from(encoded, 'base64');
}

/** Returns whether a certificate-bound token was sent without its certificate. This check makes a stolen token useless (RFC 8705, 3). */
export function lacksBoundCertificate(request: FastifyRequest, { certificate }: Caller): boolean {
  if (certificate === undefined) return false;
  const shown = certificateOf(request);
  return shown === undefined || createHash('sha256').update(shown).digest('base64url') !== certificate;
}
