import { client } from '../../shared/api/client.js';
import type { LogName } from './logs.js';
import type { Checkpoint } from './note.js';
import { GrowingTree, isSame, leaf } from './tree.js';

const WIDTH = 256;
const WIDTH_HEIGHT = 8;
const HASH_BYTES = 32;
/** So many changed entries are named; where there are more, the record is not worth reading on. */
const MOST_NAMED = 20;

export interface ReadLog {
  /** The tree over everything that was read has the root that was signed. */
  readonly isWhole: boolean;
  /** Entries that are not what was signed: their numbers, or their places where not even those can be read. */
  readonly changed: readonly string[];
  /** Below this one only hashes were read: a long log is read from its end. */
  readonly readFrom: number;
  /** Entries that are not there any more, from the first on. */
  readonly goneBelow: number;
  /** The lines in which the log says that entries ended. */
  readonly ends: readonly string[];
}

/** C2SP tlog-tiles: numbers in groups of three digits. */
function pathOf(folder: string, index: number, width: number): string {
  const groups = [String(index % 1_000).padStart(3, '0')];
  for (let rest = Math.floor(index / 1_000); rest > 0; rest = Math.floor(rest / 1_000))
    groups.unshift(`x${String(rest % 1_000).padStart(3, '0')}`);
  return `${folder}/${groups.join('/')}${width === WIDTH ? '' : `.p/${String(width)}`}`;
}

interface Answer {
  readonly data?: ArrayBuffer;
  readonly error?: unknown;
  readonly response: Response;
}

/** Undefined where the log has no such tile any more. Never from the browser's cache: it may be older than the change. */
async function fetched(log: LogName, folder: string, index: number, width: number): Promise<Uint8Array | undefined> {
  const { data, error, response }: Answer = await client.GET(`/api/audit/${log}/tile/{path}`, {
    params: { path: { path: pathOf(folder, index, width) } },
    pathSerializer: (pathname, { path }) => pathname.replace('{path}', String(path)),
    parseAs: 'arrayBuffer',
    cache: 'no-store',
  });
  if (response.status === 404) return undefined;
  if (data === undefined) throw error;
  return new Uint8Array(data);
}

const hashesIn = (tile: Uint8Array): Uint8Array[] =>
  Array.from({ length: tile.length / HASH_BYTES }, (_, at) => tile.slice(at * HASH_BYTES, (at + 1) * HASH_BYTES));

/** Entries one after the other, each behind its length in two bytes. */
function entriesIn(bundle: Uint8Array): Uint8Array[] {
  const entries: Uint8Array[] = [];
  for (let at = 0; at + 1 < bundle.length;) {
    const end = at + 2 + (bundle[at] ?? 0) * 256 + (bundle[at + 1] ?? 0);
    entries.push(bundle.slice(at + 2, end));
    at = end;
  }
  return entries;
}

/**
 * Reads the entries that a checkpoint covers, hashes them and builds the tree over them here: one that was changed, removed or put
 * elsewhere has another hash, and the tree another root. `most`: so many of the newest are read, those before by their hashes.
 */
export async function readLog(
  log: LogName,
  { size, root }: Checkpoint,
  most: number,
  onProgress: (read: number) => void,
): Promise<ReadLog> {
  const tree = new GrowingTree();
  const text = new TextDecoder();
  const [changed, ends]: [string[], string[]] = [[], []];
  const skipped = Math.max(0, Math.ceil((size - most) / WIDTH));
  let goneBelow = 0;
  for (let first = 0; first < skipped; first += WIDTH) {
    // Each hash of level 1 stands for a full tile below it.
    const width = Math.min(WIDTH, Math.floor(size / WIDTH) - first);
    const above = hashesIn((await fetched(log, '1', first / WIDTH, width)) ?? new Uint8Array());
    for (const hash of above.slice(0, skipped - first)) await tree.add(hash, WIDTH_HEIGHT);
  }
  for (let index = skipped; index * WIDTH < size; index += 1) {
    const width = Math.min(WIDTH, size - index * WIDTH);
    const [bundle, tile] = await Promise.all([fetched(log, 'entries', index, width), fetched(log, '0', index, width)]);
    const signed = hashesIn(tile ?? new Uint8Array());
    if (bundle === undefined) goneBelow = index * WIDTH + width;
    else {
      const entries = entriesIn(bundle);
      const hashes = await Promise.all(entries.map(leaf));
      for (let at = 0; at < width; at += 1) {
        const [entry, ours, theirs] = [text.decode(entries[at]), hashes[at], signed[at]];
        if (ours === undefined || theirs === undefined || !isSame(ours, theirs))
          changed.push(/^\{"entry":(\d+),/.exec(entry)?.[1] ?? `#${String(index * WIDTH + at)}`);
        if (entry.includes('"action":"audit.end"')) ends.push(entry);
      }
    }
    for (const hash of signed) await tree.add(hash);
    onProgress(index * WIDTH + width);
    if (changed.length > MOST_NAMED) break;
  }
  const found = await tree.root();
  const isWhole = size === 0 || (found !== undefined && isSame(found, root));
  return { isWhole, changed: changed.slice(0, MOST_NAMED), readFrom: skipped * WIDTH, goneBelow, ends };
}
