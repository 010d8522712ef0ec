import { HASH_BYTES } from '../merkle/hash.js';

/** Formats hashes as C2SP does: one per line, in base64. */
export const hashLines = (hashes: readonly Buffer[]): string[] => hashes.map((hash) => hash.toString('base64'));

/** Returns undefined if any line is not a hash. */
export function parseHashLines(lines: readonly string[]): Buffer[] | undefined {
  const hashes = lines.map((line) => Buffer.from(line, 'base64'));
  return hashes.every((hash, at) => hash.length === HASH_BYTES && hash.toString('base64') === lines[at]) ? hashes : undefined;
}
