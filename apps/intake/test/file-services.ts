import { createHash, createHmac } from 'node:crypto';
import { createServer as createHttpServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { createServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';

/** The standard test signature for virus scanners, split so that no scanner flags this file. */
export const EICAR = ['X5O!P%@AP[4\\PZX54(P^)7CC)7}$', 'EICAR-STANDARD-ANTIVIRUS-TEST-FILE!$H+H*'].join('');

const listening = async (server: Server): Promise<number> => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return (server.address() as AddressInfo).port;
};
const closed = (server: Server): Promise<void> => new Promise((resolve) => server.close(() => resolve()));

export interface TestClamd {
  readonly address: string;
  /** A fixed reply to send instead of scanning. */
  says: string | undefined;
  readonly scannedBytes: () => number;
  close(): Promise<void>;
}

/** A stub that speaks clamd's `INSTREAM` protocol and detects the test signature. */
export async function testClamd(): Promise<TestClamd> {
  let scanned = 0;
  const clamd = { says: undefined as string | undefined };
  const server = createServer((socket) => {
    let waiting = Buffer.alloc(0);
    let content = '';
    let hasBegun = false;
    socket.on('error', () => undefined);
    socket.on('data', (bytes) => {
      waiting = Buffer.concat([waiting, bytes]);
      if (!hasBegun) {
        if (!waiting.includes(0)) return;
        if (!waiting.subarray(0, 10).equals(Buffer.from('zINSTREAM\0'))) {
          socket.end('UNKNOWN COMMAND\0');
          return;
        }
        waiting = waiting.subarray(10);
        hasBegun = true;
      }
      while (waiting.length >= 4 && waiting.length >= 4 + waiting.readUInt32BE()) {
        const length = waiting.readUInt32BE();
        if (length === 0) {
          socket.end(`${clamd.says ?? (content.includes(EICAR) ? 'stream: Eicar-Signature FOUND' : 'stream: OK')}\0`);
          return;
        }
        content += waiting.toString('latin1', 4, 4 + length);
        scanned += length;
        waiting = waiting.subarray(4 + length);
      }
    });
  });
  const port = await listening(server);
  return Object.assign(clamd, { address: `127.0.0.1:${String(port)}`, scannedBytes: () => scanned, close: () => closed(server) });
}

export interface TestBucket {
  readonly url: string;
  readonly objects: Map<string, Buffer>;
  readonly refusals: string[];
  close(): Promise<void>;
}

const hmac = (key: string | Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();

/** Recomputes AWS Signature Version 4 from the request. */
function isSignedWith(secret: string, { method = '', url = '', headers }: IncomingMessage): boolean {
  const scheme =
    /^AWS4-HMAC-SHA256 Credential=[^/]+\/((\d{8})\/([a-z0-9-]+)\/s3\/aws4_request), ?SignedHeaders=([a-z0-9;-]+), ?Signature=(\w+)$/;
  const [, scope = '', day = '', region = '', names = '', signature] = scheme.exec(headers.authorization ?? '') ?? [];
  const signed = names.split(';').map((name) => `${name}:${String(headers[name]).trim()}\n`);
  const [path, query = ''] = url.split('?');
  const asked = [method, path, query, signed.join(''), names, headers['x-amz-content-sha256']].join('\n');
  const text = ['AWS4-HMAC-SHA256', headers['x-amz-date'], scope, createHash('sha256').update(asked).digest('hex')].join('\n');
  const key = [day, region, 's3', 'aws4_request'].reduce<string | Buffer>((before, part) => hmac(before, part), `AWS4${secret}`);
  return hmac(key, text).toString('hex') === signature;
}

/** A minimal S3 bucket named `evidence`. It accepts signed requests with a length, and whole objects only. */
export async function testBucket(secret: string): Promise<TestBucket> {
  const objects = new Map<string, Buffer>();
  const refusals: string[] = [];
  const server = createHttpServer((request, response) => {
    const parts: Buffer[] = [];
    request.on('data', (part: Buffer) => parts.push(part));
    request.on('end', () => {
      const key = /^\/evidence\/([0-9a-f-]{36})$/.exec(request.url ?? '')?.[1];
      const isSigned = isSignedWith(secret, request);
      const hasLength = request.method !== 'PUT' || request.headers['content-length'] !== undefined;
      if (key === undefined || !isSigned || !hasLength) {
        refusals.push(`${request.method ?? ''} ${request.url ?? ''}`);
        response.writeHead(403).end();
      } else if (request.method === 'PUT') {
        objects.set(key, Buffer.concat(parts));
        response.writeHead(200, { etag: '"1"' }).end();
      } else if (request.method === 'DELETE') {
        objects.delete(key);
        response.writeHead(204).end();
      } else {
        const object = objects.get(key);
        response.writeHead(object === undefined ? 404 : 200).end(object);
      }
    });
  });
  const port = await listening(server);
  const close = (): Promise<void> => {
    server.closeAllConnections();
    return closed(server);
  };
  return { url: `http://127.0.0.1:${String(port)}/evidence`, objects, refusals, close };
}

/** Builds a file with a PDF's header and the given size. `text` makes files distinct. */
export function pdf(text: string, bytes = 2_000): Buffer {
  const head = Buffer.from(`%PDF-1.7\n% ${text}\n`);
  return Buffer.concat([head, Buffer.alloc(Math.max(0, bytes - head.length - 6), 0x20), Buffer.from('%%EOF\n')]);
}
