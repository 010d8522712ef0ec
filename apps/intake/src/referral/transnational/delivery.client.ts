import { isRecord, Problem } from '@safeguard/platform';
import type { Envelope } from './envelope.js';
import type { Recipient } from './recipient.js';

const TIMEOUT_MS = 10_000;

const notDelivered = ({ name }: Recipient, cause: string): Problem =>
  new Problem('package-not-delivered', 502, `${name} ${cause}. Try again later, or send it as a file.`);

async function refusalIn(response: Response): Promise<string> {
  const body: unknown = await response.json().catch(() => undefined);
  const slug = isRecord(body) ? /^\/problems\/([a-z-]{1,40})$/.exec(String(body['type']))?.[1] : undefined;
  return `answered ${String(response.status)}${slug === undefined ? '' : ` (${slug})`}`;
}

/** Posts an envelope to the address that the operator registered. It follows no redirect. */
export async function deliver(envelope: Envelope, to: Recipient): Promise<void> {
  if (to.url === undefined) throw new Problem('package-not-delivered', 409, `${to.name} has no registered address. Send it as a file.`);
  const response = await fetch(to.url, {
    method: 'POST',
    headers: { 'content-type': 'application/jose+json' },
    body: JSON.stringify(envelope),
    redirect: 'error',
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }).catch(() => {
    throw notDelivered(to, 'could not be reached');
  });
  if (!response.ok) throw notDelivered(to, await refusalIn(response));
  await response.body?.cancel();
}
