import { compactDecrypt, CompactEncrypt } from 'jose';
import { createHash, hkdfSync } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { ConfigError } from './config.js';

const KEY_BYTES = 32;

interface FileKey {
  readonly id: string;
  readonly bytes: Buffer;
}

/** No available key decrypts the value. Its key is gone, it was encrypted for another browser, or it was modified. */
export class CannotDecrypt extends Error {
  override readonly name = 'CannotOpen';
}

function parseKeys(text: string, variable: string): FileKey[] {
  return text
    .split(/\r?\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const bytes = Buffer.from(line, 'base64');
      if (bytes.length !== KEY_BYTES || bytes.toString('base64') !== line)
        throw new ConfigError([`${variable} must hold base64 lines of ${String(KEY_BYTES)} random bytes`]);
      return { id: createHash('sha256').update('safeguard-key-id').update(bytes).digest('hex').slice(0, 16), bytes };
    });
}

/** A key file, the setting that names it, and a context that separates its keys from all other uses. */
export interface KeyFileCipherOptions {
  readonly file: string;
  readonly variable: string;
  readonly context: string;
}

/**
 * Encrypts values (AES-256-GCM) under a key derived from a key file and a secret held elsewhere, such as in a browser. Even the database
 * and the key file together cannot decrypt without that secret. With an empty secret, only the key file is needed.
 */
export class KeyFileCipher {
  private keys: readonly FileKey[] | undefined;

  constructor(private readonly options: KeyFileCipherOptions) {}

  /** Fails the start if the file is missing or malformed. The first key encrypts, and the others still decrypt older values. */
  onModuleInit(): void {
    const { file, variable } = this.options;
    let text: string;
    try {
      text = readFileSync(file, 'utf8');
    } catch (cause) {
      throw new Error(`${variable} cannot be read`, { cause });
    }
    this.keys = parseKeys(text, variable);
    if (this.keys.length === 0) throw new ConfigError([`${variable} holds no key`]);
  }

  async encrypt(purpose: string, secret: string, value: object): Promise<string> {
    const [key] = this.keys ?? [];
    if (key === undefined) throw new Error('the key file was not read');
    return new CompactEncrypt(Buffer.from(JSON.stringify(value)))
      .setProtectedHeader({ alg: 'dir', enc: 'A256GCM', kid: key.id })
      .encrypt(this.derived(key, purpose, secret));
  }

  async decrypt(purpose: string, secret: string, encrypted: string): Promise<unknown> {
    try {
      const { plaintext } = await compactDecrypt(encrypted, ({ kid }) => {
        const key = this.keys?.find(({ id }) => id === kid);
        if (key === undefined) throw new CannotDecrypt('the key is not in the key file');
        return this.derived(key, purpose, secret);
      }, { keyManagementAlgorithms: ['dir'], contentEncryptionAlgorithms: ['A256GCM'] }); // prettier-ignore
      return JSON.parse(Buffer.from(plaintext).toString()) as unknown;
    } catch (cause) {
      throw new CannotDecrypt('it does not open with the keys we have', { cause });
    }
  }

  /** Returns the keys for one purpose, derived from every key in the file, newest first. */
  keysFor(purpose: string): Uint8Array[] {
    return (this.keys ?? []).map((key) => this.derived(key, purpose, ''));
  }

  private derived(key: FileKey, purpose: string, secret: string): Uint8Array {
    return new Uint8Array(hkdfSync('sha256', key.bytes, Buffer.from(secret), Buffer.from(`${this.options.context}:${purpose}`), KEY_BYTES));
  }
}
