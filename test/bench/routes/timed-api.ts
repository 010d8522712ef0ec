import { randomUUID } from 'node:crypto';
import type { DemoUserName } from '@safeguard/identity';
import { PublicApi } from '../../../apps/demonstration/src/public-api.client.js';
import { OPERATIONS } from '../../security/operations.js';

/** Milliseconds of each call, by the name of the operation. */
export type Timings = Map<string, number[]>;

export async function timed<T>(timings: Timings, name: string, call: () => Promise<T>): Promise<T> {
  const start = performance.now();
  const result = await call();
  timings.set(name, [...(timings.get(name) ?? []), performance.now() - start]);
  return result;
}

export function operationAt(method: string, address: string): string {
  const [path = ''] = address.split('?');
  const matching = OPERATIONS.filter((each) => each.method === method && RegExp(`^${each.path.replace(/\{\w+\}/g, '[^/]+')}$`).test(path));
  return (matching.find((each) => each.path === path) ?? matching[0])?.name ?? path;
}

/** The demonstration's client, which times every write that succeeds. `suffix` is added to the names of the operations. */
export class TimedApi extends PublicApi {
  constructor(
    { address, issuer }: { readonly address: string; readonly issuer: string },
    private readonly timings: Timings,
    private readonly suffix = '',
  ) {
    super(address, issuer);
  }

  override post<T>(user: DemoUserName, path: string, body: object, key: string, revision?: number): Promise<T> {
    const outcome = path.endsWith('/decision') && 'outcome' in body ? ` ${String(body.outcome)}` : '';
    return this.time(user, operationAt('post', path) + outcome, () => super.post<T>(user, path, body, key, revision));
  }

  override put(user: DemoUserName, path: string, body: object): Promise<void> {
    return this.time(user, operationAt('put', path), () => super.put(user, path, body));
  }

  override upload(user: DemoUserName, path: string, name: string, body: string): Promise<void> {
    return this.time(user, operationAt('post', path), () => super.upload(user, path, name, body));
  }

  /** Posts a file of any type, without timing it. */
  async send(user: DemoUserName, path: string, type: string, body: string): Promise<Readonly<Record<string, string>>> {
    const headers = { authorization: await this.bearer(user), 'content-type': type, 'idempotency-key': randomUUID() };
    const response = await fetch(this.address + path, { method: 'POST', headers, body });
    if (!response.ok) throw new Error(`${path} answered ${String(response.status)} ${await response.text()}`);
    return (await response.json()) as Record<string, string>;
  }

  /** Reads any kind of content. Throws unless the answer is a success. */
  async read(user: DemoUserName, path: string): Promise<string> {
    const response = await fetch(this.address + path, { headers: { authorization: await this.bearer(user) }, redirect: 'manual' });
    if (response.headers.get('content-type')?.startsWith('text/event-stream') === true) {
      await response.body?.cancel();
      return 'stream';
    }
    const text = await response.text();
    if (!response.ok) throw new Error(`${String(response.status)} ${/"type":"([^"]*)"/.exec(text)?.[1] ?? ''}`, { cause: path });
    return text;
  }

  private async time<T>(user: DemoUserName, name: string, call: () => Promise<T>): Promise<T> {
    await this.bearer(user);
    return timed(this.timings, name + this.suffix, call);
  }
}
