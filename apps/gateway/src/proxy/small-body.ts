import type { Readable } from 'node:stream';

/** So much Node reads of a connection at once, and holds, unasked. */
const MOST_BYTES = 65_536;

/**
 * Node throws away what was not read when a client leaves, also a stop that came whole and only waited here. So a small body is read at
 * once: null if it breaks off. Undefined for every other, which stays a stream.
 */
export function readIfSmall(request: Readable, declared: string | undefined): Promise<Buffer | null> | undefined {
  const length = Number(declared ?? Infinity);
  if (length > MOST_BYTES || request.destroyed) return undefined;
  return new Promise((resolve) => {
    // Not a list of pieces: sent byte by byte, that would take a hundred times as much.
    const body = Buffer.allocUnsafe(length);
    let filled = 0;
    request.on('data', (piece: Buffer) => (filled += piece.copy(body, filled)));
    const end = (): void => resolve(filled === length ? body : null);
    request.on('end', end).on('close', end);
  });
}
