import { createServer } from 'node:http';
import type { IncomingMessage, Server } from 'node:http';
import type { Clock } from '@safeguard/platform';
import type { Witness, WitnessAnswer } from './witness.js';

/** Enough for a proof of 63 hashes and a note with a hundred signatures. */
const MAX_BODY_BYTES = 64_000;
const TIMEOUT_MS = 10_000;

async function read(request: IncomingMessage): Promise<string | undefined> {
  const parts: Buffer[] = [];
  let bytes = 0;
  for await (const part of request as AsyncIterable<Buffer>) {
    bytes += part.length;
    if (bytes > MAX_BODY_BYTES) return undefined;
    parts.push(part);
  }
  return Buffer.concat(parts).toString('utf8');
}

async function answerTo(witness: Witness, request: IncomingMessage, clock: Clock): Promise<WitnessAnswer> {
  if (request.url?.endsWith('/add-checkpoint') !== true) return { status: 404, text: 'There is only add-checkpoint here.\n' };
  if (request.method !== 'POST') return { status: 405, text: 'A checkpoint is posted.\n' };
  const body = await read(request);
  return body === undefined
    ? { status: 413, text: `A checkpoint has at most ${String(MAX_BODY_BYTES)} bytes.\n` }
    : witness.add(body, clock.now());
}

/** Creates the HTTP server that receives checkpoints from logs. Run it behind HTTPS. */
export function witnessServer(witness: Witness, clock: Clock, report: (error: unknown) => void): Server {
  return createServer({ requestTimeout: TIMEOUT_MS, headersTimeout: TIMEOUT_MS }, (request, response) => {
    answerTo(witness, request, clock)
      .catch((error: unknown) => {
        report(error);
        return { status: 500, text: 'Nothing was kept.\n' } satisfies WitnessAnswer;
      })
      .then(({ status, text, type = 'text/plain; charset=utf-8' }: WitnessAnswer) => {
        response.writeHead(status, { 'content-type': type, 'x-content-type-options': 'nosniff' }).end(text);
      }, report);
  });
}
