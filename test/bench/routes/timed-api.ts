import { randomUUID } from 'node:crypto';
import type { DemoUserName } from '@safeguard/identity';
import { PublicApi } from '../../../apps/demonstration/src/public-api.client.js';
import { OPERATIONS } from '../../security/operations.js';

/** Milliseconds of each call, by the name of the operation. */
export type Timings = Map<string, number[]>;

interface Content {
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | FormData;
}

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

  override upload(user: DemoUserName, path: string, name: string, body: string): ReturnType<PublicApi['upload']> {
    return this.time(user, operationAt('post', path), () => super.upload(user, path, name, body));
  }

  override submit(path: string, form: Record<string, string>): Promise<string> {
    return this.time(null, `${operationAt('post', path)} ${form['act'] ?? ''}`, () => super.submit(path, form));
  }

  /** Submits a page's multipart form. A mailed link needs no user. */
  async submitParts(user: DemoUserName | null, path: string, fields: Readonly<Record<string, string | File>>): Promise<void> {
    const body = new FormData();
    for (const [name, value] of Object.entries(fields)) body.append(name, value);
    await this.write(user, 'post', path, { body }, 'intent' in fields ? ' draft' : '');
  }

  /** Posts a file of any type. */
  async send(user: DemoUserName, path: string, type: string, body: string): Promise<Readonly<Record<string, string>>> {
    return JSON.parse(await this.write(user, 'post', path, { headers: { 'content-type': type }, body })) as Record<string, string>;
  }

  async patch<T>(user: DemoUserName, path: string, body: object, version: number): Promise<T> {
    const headers = { 'content-type': 'application/json', 'if-match': `"${String(version)}"` };
    return JSON.parse(await this.write(user, 'patch', path, { headers, body: JSON.stringify(body) })) as T;
  }

  async delete(user: DemoUserName, path: string): Promise<void> {
    await this.write(user, 'delete', path, {});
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

  private write(user: DemoUserName | null, method: string, path: string, content: Content, variant = ''): Promise<string> {
    return this.time(user, operationAt(method, path) + variant, async () => {
      const account = user === null ? {} : { authorization: await this.bearer(user), 'idempotency-key': randomUUID() };
      const response = await fetch(this.address + path, {
        ...content,
        method: method.toUpperCase(),
        headers: { ...account, ...content.headers },
      });
      const text = await response.text();
      if (!response.ok) throw new Error(`${path} answered ${String(response.status)} ${text}`);
      return text;
    });
  }

  private async time<T>(user: DemoUserName | null, name: string, call: () => Promise<T>): Promise<T> {
    if (user !== null) await this.bearer(user);
    return timed(this.timings, name + this.suffix, call);
  }
}
