import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { reasonOf } from '../network.js';
import type { TokenSource } from './machine-token.client.js';
import type { Job, Refusal } from './summary.js';

/** Together, these delays are longer than a service restart. */
const RETRY_DELAYS_MS = [1_000, 5_000, 15_000, 40_000];
/** Slightly longer than the gateway's upload timeout. */
const RESPONSE_TIMEOUT_MS = 660_000;
const TRANSIENT_STATUSES = [429, 502, 503, 504];

interface Problem {
  readonly detail?: string;
  readonly errors?: readonly { readonly pointer: string; readonly rule: string; readonly detail: string }[];
}

interface Body {
  readonly type: string;
  readonly content: Uint8Array<ArrayBuffer> | string;
}

async function toResponseError(response: Response): Promise<Error> {
  const { detail = response.statusText, errors = [] } = (await response.json().catch(() => ({}))) as Problem;
  const lines = errors.map((each) => `  ${each.pointer}: ${each.detail}${each.rule === 'encoding' ? ' (use --encoding)' : ''}`);
  return new Error([`The server answered ${String(response.status)}: ${detail}`, ...lines].join('\n'));
}

/** Client for an installation's import routes. Retries transient failures with the same idempotency key. */
export class ImportApi {
  constructor(
    private readonly url: URL,
    private readonly token: TokenSource,
  ) {}

  /** The names of the authority's saved mappings, and of the sources that it has used. */
  async names(): Promise<{ readonly mappings: readonly string[]; readonly sources: readonly string[] }> {
    const { items, sources } = await this.send<{ items: { name: string }[]; sources: string[] }>('/api/returns/imports/mappings');
    return { mappings: items.map(({ name }) => name), sources };
  }

  preview(query: Readonly<Record<string, string>>, file: Body): Promise<Job> {
    return this.send(`/api/returns/imports?${new URLSearchParams(query).toString()}`, file);
  }

  job(jobId: string): Promise<Job> {
    return this.send(`/api/jobs/intake/${jobId}`);
  }

  act(jobId: string, action: 'application' | 'cancellation'): Promise<Job> {
    return this.send(`/api/jobs/intake/${jobId}/${action}`, { type: 'application/json', content: '{}' });
  }

  refusals(jobId: string): Promise<{ readonly items: readonly Refusal[]; readonly next: string | null }> {
    return this.send(`/api/jobs/intake/${jobId}/refusals?limit=20`);
  }

  private async send<T>(path: string, body?: Body): Promise<T> {
    const write = body && { 'content-type': body.type, 'idempotency-key': randomUUID() };
    for (let attempt = 0; ; attempt += 1) {
      const headers = { ...write, authorization: `Bearer ${await this.token()}` };
      const response = await fetch(new URL(path, this.url), {
        headers,
        redirect: 'error',
        signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS),
        ...(body && { method: 'POST', body: body.content }),
      }).catch((cause: unknown) => new Error(`${this.url.origin} cannot be reached: ${reasonOf(cause)}. Check --url.`));
      if (!(response instanceof Error) && response.ok) return (await response.json()) as T;
      const wait = response instanceof Error || TRANSIENT_STATUSES.includes(response.status) ? RETRY_DELAYS_MS[attempt] : undefined;
      const failure = response instanceof Error ? response : await toResponseError(response);
      if (wait === undefined) throw failure;
      await pause(wait);
    }
  }
}
