import { readFileSync } from 'node:fs';
import { request } from 'undici';
import { CannotOpen } from '../identity-vault/case-cipher.js';
import { KeyLost } from './key-wrapper.js';
import type { KeyWrapper, PlainKey, WrappedKey } from './key-wrapper.js';

/** The mount point of a HashiCorp Vault or OpenBao transit engine, and the name of the key in it. */
export interface TransitOptions {
  /** For example `https://vault.example:8200/v1/transit`. */
  readonly url: string;
  readonly key: string;
  /** The file is read for every request, because an agent renews the token in place. */
  readonly tokenFile: string;
}

interface TransitResult {
  readonly ciphertext?: string;
  readonly plaintext?: string;
  readonly error?: string;
}
interface TransitAnswer {
  readonly data?: { readonly latest_version?: number; readonly batch_results?: readonly TransitResult[] } | null;
  readonly errors?: readonly string[];
}

const DEADLINE_MS = 10_000;
/** How long the key's latest version is cached. */
const VERSION_CACHE_MS = 60_000;
const CIPHERTEXT = /^vault:(v\d+):/;

/** Thrown when the key management service refuses a request. The message gives the response, never what was sent. */
export class TransitRefused extends Error {
  override readonly name = 'TransitRefused';
}

/**
 * Wraps keys with a transit engine, which the key-encryption key never leaves. `associated_data` binds each key to its case, and needs an
 * AEAD key type (`aes256-gcm96`, the default). The engine's own `rewrap` takes no associated data, so old versions are unwrapped and
 * wrapped again.
 */
export class TransitWrapper implements KeyWrapper {
  readonly isRemote = true;
  private version: { readonly name: string; readonly until: number } | undefined;

  constructor(private readonly options: TransitOptions) {}

  async current(): Promise<string> {
    if (this.version !== undefined && this.version.until > performance.now()) return this.version.name;
    const { data } = await this.ask('GET', `keys/${this.options.key}`);
    if (data?.latest_version === undefined) throw new TransitRefused('The transit engine named no version of the key.');
    const name = this.nameOf(`v${String(data.latest_version)}`);
    this.version = { name, until: performance.now() + VERSION_CACHE_MS };
    return name;
  }

  async wrap(keys: readonly PlainKey[]): Promise<WrappedKey[]> {
    const results = await this.batch(
      'encrypt',
      keys.map(({ id, bytes }) => ({ plaintext: bytes.toString('base64'), associated_data: associatedDataOf(id) })),
    );
    return results.map(({ ciphertext = '' }, index) => {
      const version = CIPHERTEXT.exec(ciphertext)?.[1];
      const key = keys[index];
      if (version === undefined || key === undefined) throw new TransitRefused('The transit engine wrapped a key in no known form.');
      return { id: key.id, kek: this.nameOf(version), wrapped: Buffer.from(ciphertext) };
    });
  }

  async unwrap(keys: readonly WrappedKey[]): Promise<Buffer[]> {
    const foreign = keys.find(({ kek }) => !kek.startsWith(this.nameOf('')));
    if (foreign !== undefined) throw new KeyLost(foreign.kek);
    const results = await this.batch(
      'decrypt',
      keys.map(({ id, wrapped }) => ({ ciphertext: wrapped.toString(), associated_data: associatedDataOf(id) })),
    );
    return results.map(({ plaintext }, index) => {
      if (plaintext !== undefined && plaintext !== '') return Buffer.from(plaintext, 'base64');
      throw new CannotOpen(`The transit engine does not open a key that it wrapped as ${keys[index]?.kek ?? 'unknown'}.`);
    });
  }

  private nameOf(version: string): string {
    return `transit:${this.options.key}:${version}`;
  }

  /** A batch gets status 400 if any entry fails, but still reports the result of each. */
  private async batch(operation: 'encrypt' | 'decrypt', input: readonly object[]): Promise<readonly TransitResult[]> {
    if (input.length === 0) return [];
    const { data } = await this.ask('POST', `${operation}/${this.options.key}`, { batch_input: input });
    const results = data?.batch_results;
    if (results?.length !== input.length) throw new TransitRefused(`The transit engine did not answer every entry to ${operation}.`);
    return results;
  }

  private async ask(method: 'GET' | 'POST', path: string, body?: object): Promise<TransitAnswer> {
    const { statusCode, body: answer } = await request(`${this.options.url.replace(/\/$/, '')}/${path}`, {
      method,
      headers: { 'x-vault-token': readFileSync(this.options.tokenFile, 'utf8').trim(), 'x-vault-request': 'true' },
      signal: AbortSignal.timeout(DEADLINE_MS),
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
    const parsed = (await answer.json().catch(() => ({}))) as TransitAnswer;
    if (statusCode === 200 || (statusCode === 400 && parsed.data?.batch_results !== undefined)) return parsed;
    throw new TransitRefused(`The transit engine answered ${String(statusCode)} to ${method} ${path}.`);
  }
}

const associatedDataOf = (id: string): string => Buffer.from(`case-key:${id}`).toString('base64');
