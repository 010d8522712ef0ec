import { readFileSync } from 'node:fs';
import { request } from 'undici';
import { CannotOpen } from '../identity-vault/case-cipher.js';
import { KeyLost } from './key-wrapper.js';
import type { KeyWrapper, PlainKey, WrappedKey } from './key-wrapper.js';

/** Where the transit engine of a HashiCorp Vault, or of an OpenBao, is mounted, and the name of our key in it. */
export interface TransitOptions {
  /** `https://vault.example:8200/v1/transit` */
  readonly url: string;
  readonly key: string;
  /** Read for every request: an agent renews the token in place. */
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
/** How long the newest version of the key is taken for the newest. */
const VERSION_KEPT_MS = 60_000;
const CIPHERTEXT = /^vault:(v\d+):/;

/** The key management service did not do what was asked; says which answer it gave, never what was sent. */
export class TransitRefused extends Error {
  override readonly name = 'TransitRefused';
}

/**
 * Keys wrapped by a transit engine: the key-encryption key never leaves it. `associated_data` binds each to its case; it needs a key of
 * an AEAD type (`aes256-gcm96`, the default). The engine's own `rewrap` takes no associated data, so old versions are opened and wrapped anew.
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
    this.version = { name, until: performance.now() + VERSION_KEPT_MS };
    return name;
  }

  async wrap(keys: readonly PlainKey[]): Promise<WrappedKey[]> {
    const results = await this.batch(
      'encrypt',
      keys.map(({ id, bytes }) => ({ plaintext: bytes.toString('base64'), associated_data: place(id) })),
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
      keys.map(({ id, wrapped }) => ({ ciphertext: wrapped.toString(), associated_data: place(id) })),
    );
    return results.map(({ plaintext }, index) => {
      if (plaintext !== undefined && plaintext !== '') return Buffer.from(plaintext, 'base64');
      throw new CannotOpen(`The transit engine does not open a key that it wrapped as ${keys[index]?.kek ?? 'unknown'}.`);
    });
  }

  private nameOf(version: string): string {
    return `transit:${this.options.key}:${version}`;
  }

  /** A batch answers 400 as soon as one entry fails, and still says for each how it went. */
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
    const told = (await answer.json().catch(() => ({}))) as TransitAnswer;
    if (statusCode === 200 || (statusCode === 400 && told.data?.batch_results !== undefined)) return told;
    throw new TransitRefused(`The transit engine answered ${String(statusCode)} to ${method} ${path}.`);
  }
}

const place = (id: string): string => Buffer.from(`case-key:${id}`).toString('base64');
