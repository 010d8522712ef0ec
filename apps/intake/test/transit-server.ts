import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';

interface Entry {
  readonly plaintext?: string;
  readonly ciphertext?: string;
  readonly associated_data?: string;
}

/**
 * A stub of HashiCorp Vault's transit engine, following its API documentation. It supports key versions, batches, associated data and
 * tokens. A batch gets status 400 if any entry fails, with a result for each.
 */
export class TransitServer {
  readonly token = `hvs.${randomBytes(12).toString('hex')}`;
  requests = 0;
  private readonly versions: Buffer[] = [randomBytes(32)];
  private readonly server = createServer((request, response) => {
    void this.answer(request).then(([status, body]) => {
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    });
  });

  static async start(): Promise<TransitServer> {
    const transit = new TransitServer();
    await new Promise<void>((listening) => transit.server.listen(0, '127.0.0.1', listening));
    return transit;
  }

  get url(): string {
    return `http://127.0.0.1:${String((this.server.address() as AddressInfo).port)}/v1/transit`;
  }

  rotate(): void {
    this.versions.push(randomBytes(32));
  }

  /** Simulates `min_decryption_version`, after which earlier versions decrypt nothing. */
  disallowEarlierVersions(): void {
    this.versions.fill(Buffer.alloc(0), 0, -1);
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    await new Promise((closed) => this.server.close(closed));
  }

  private async answer(request: IncomingMessage): Promise<[number, object]> {
    this.requests += 1;
    if (request.headers['x-vault-token'] !== this.token) return [403, { errors: ['permission denied'] }];
    const [, operation, key] = /^\/v1\/transit\/(encrypt|decrypt|keys)\/([\w-]+)$/.exec(request.url ?? '') ?? [];
    if (key !== 'persons') return [404, { errors: [] }];
    if (operation === 'keys') return [200, { data: { name: key, type: 'aes256-gcm96', latest_version: this.versions.length } }];
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const { batch_input: input } = JSON.parse(Buffer.concat(chunks).toString()) as { batch_input: Entry[] };
    const results = input.map((entry) => (operation === 'encrypt' ? this.encrypt(entry) : this.decrypt(entry)));
    return [results.some((result) => 'error' in result) ? 400 : 200, { data: { batch_results: results } }];
  }

  private encrypt({ plaintext = '', associated_data: data = '' }: Entry): object {
    const version = this.versions.length;
    const nonce = randomBytes(12);
    const cipher = createCipheriv('aes-256-gcm', this.versions.at(-1) as Buffer, nonce).setAAD(Buffer.from(data, 'base64'));
    const encrypted = Buffer.concat([nonce, cipher.update(plaintext, 'base64'), cipher.final(), cipher.getAuthTag()]);
    return { ciphertext: `vault:v${String(version)}:${encrypted.toString('base64')}`, key_version: version };
  }

  private decrypt({ ciphertext = '', associated_data: data = '' }: Entry): object {
    const [, version, text = ''] = /^vault:v(\d+):(.+)$/.exec(ciphertext) ?? [];
    const key = this.versions[Number(version) - 1];
    if (key === undefined || key.length === 0) return { error: 'ciphertext or signature version is disallowed by policy (too old)' };
    const encrypted = Buffer.from(text, 'base64');
    const decipher = createDecipheriv('aes-256-gcm', key, encrypted.subarray(0, 12)).setAAD(Buffer.from(data, 'base64'));
    decipher.setAuthTag(encrypted.subarray(-16));
    try {
      return { plaintext: Buffer.concat([decipher.update(encrypted.subarray(12, -16)), decipher.final()]).toString('base64') };
    } catch {
      return { error: 'cipher: message authentication failed' };
    }
  }
}
