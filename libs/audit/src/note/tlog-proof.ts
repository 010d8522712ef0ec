import { hashLines, parseHashLines } from './hash-lines.js';

const HEADER = 'c2sp.org/tlog-proof@v1';

/** Everything needed to verify offline that an entry is in the log (C2SP tlog-proof), except the entry and the keys. */
export interface TlogProof {
  readonly index: number;
  readonly path: readonly Buffer[];
  /** A complete signed checkpoint. */
  readonly note: string;
}

export const writeTlogProof = ({ index, path, note }: TlogProof): string =>
  [HEADER, `index ${String(index)}`, ...hashLines(path), '', note].join('\n');

/** Returns undefined if the text is not a proof. */
export function parseTlogProof(text: string): TlogProof | undefined {
  const end = text.indexOf('\n\n');
  const [header, ...lines] = text.slice(0, Math.max(end, 0)).split('\n');
  if (lines[0]?.startsWith('extra ') === true) lines.shift();
  const index = /^index (0|[1-9]\d{0,15})$/.exec(lines.shift() ?? '')?.[1];
  const path = parseHashLines(lines);
  return header === HEADER && index !== undefined && path !== undefined
    ? { index: Number(index), path, note: text.slice(end + 2) }
    : undefined;
}
