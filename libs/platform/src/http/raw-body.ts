import { Transform } from 'node:stream';
import type { Readable } from 'node:stream';
import { Problem } from '../problem/problem.js';
import { bodyTooLarge } from '../problem/too-large.js';

/** A route that reads its body as a stream: `@Body() file: Readable`. */
export interface StreamedRoute {
  /** The route's template, such as `/api/returns/imports`. */
  readonly url: string;
  readonly contentTypes: readonly string[];
  readonly limitBytes: number;
}

const brokenOff = (): Problem => new Problem('unreadable-body', 400, 'The body ended before it was complete.');

/** Passes a body on and fails with `too-large` as soon as it exceeds its limit, whatever its Content-Length said. */
export function limited(body: Readable, limitBytes: number, declaredBytes?: number): Readable {
  if (declaredBytes !== undefined && declaredBytes > limitBytes) throw bodyTooLarge(limitBytes);
  // The sender disconnected during the token check, so the stream will emit no more events.
  if (body.destroyed) throw brokenOff();
  let seen = 0;
  const counter = new Transform({
    transform(chunk: Buffer, _encoding, done): void {
      seen += chunk.length;
      if (seen > limitBytes) done(bodyTooLarge(limitBytes));
      else done(null, chunk);
    },
  });
  // Ignores errors here, because an error before the stream is read would crash the process. A later reader still receives the error.
  counter.on('error', () => undefined);
  body.on('error', (error) => counter.destroy(error));
  body.on('aborted', () => counter.destroy(brokenOff()));
  return body.pipe(counter);
}
