import type { Readable } from 'node:stream';

/** The largest body that is read ahead. Node reads and buffers this much of a connection anyway. */
const MAX_BYTES = 65_536;

/**
 * Reads a small body at once, or yields null if it is cut off. Returns undefined for larger bodies, which remain streams. Node discards
 * unread data when a client disconnects, so a complete stop request waiting in the gateway could otherwise be lost.
 */
export function readIfSmall(request: Readable, declared: string | undefined): Promise<Buffer | null> | undefined {
  const length = Number(declared ?? Infinity);
  if (length > MAX_BYTES || request.destroyed) return undefined;
  return new Promise((resolve) => {
    // Uses one buffer, because a list of chunks would take a hundred times the memory for a body sent byte by byte.
    const body = Buffer.allocUnsafe(length);
    let filled = 0;
    request.on('data', (piece: Buffer) => (filled += piece.copy(body, filled)));
    const end = (): void => resolve(filled === length ? body : null);
    request.on('end', end).on('close', end);
  });
}
