import { hashLines, parseHashLines } from '../note/hash-lines.js';

/** A checkpoint as it is submitted to a witness (C2SP tlog-witness, `add-checkpoint`). */
export interface Submission {
  /** The size of the witness's last checkpoint, or 0 if it has none or the size is unknown. */
  readonly old: number;
  /** The consistency proof from that size. */
  readonly path: readonly Buffer[];
  readonly note: string;
}

export const writeSubmission = ({ old, path, note }: Submission): string => [`old ${String(old)}`, ...hashLines(path), '', note].join('\n');

/** Returns undefined if the text is not a submission. */
export function parseSubmission(text: string): Submission | undefined {
  const end = text.indexOf('\n\n');
  const [first = '', ...lines] = text.slice(0, Math.max(end, 0)).split('\n');
  const old = /^old (0|[1-9]\d{0,15})$/.exec(first)?.[1];
  const path = lines.length > 63 ? undefined : parseHashLines(lines);
  return old === undefined || path === undefined ? undefined : { old: Number(old), path, note: text.slice(end + 2) };
}
