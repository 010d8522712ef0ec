import { leaf } from './tree.js';

export const WITHHELD = /^\{"withheld":"([0-9a-f]{64})"\}$/;

/** An entry about a complaint reaches other readers than the complaints body only as its leaf hash. */
export async function hashOf(entry: Uint8Array): Promise<Uint8Array> {
  const withheld = WITHHELD.exec(new TextDecoder().decode(entry))?.[1];
  return withheld === undefined ? leaf(entry) : Uint8Array.from(withheld.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16));
}
