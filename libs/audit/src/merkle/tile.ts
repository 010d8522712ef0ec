import { HASH_BYTES } from './hash.js';

export const TILE_WIDTH = 256;

/** Consecutive hashes of one level (C2SP tlog-tiles). Level 0 holds leaf hashes, and each higher hash is the root of a full tile below. */
export interface Tile {
  readonly level: number;
  readonly index: number;
  /** The number of hashes in the tile: 256, or fewer at the right edge. */
  readonly width: number;
}

/** How many hashes level `level` of a tree of `size` leaves has. */
export const hashesAt = (level: number, size: number): number => Math.floor(size / TILE_WIDTH ** level);

/** Returns the tile that holds the hash at `position` on `level`, in a tree of `size` leaves. */
export function tileAt(level: number, position: number, size: number): Tile {
  const index = Math.floor(position / TILE_WIDTH);
  return { level, index, width: Math.min(TILE_WIDTH, hashesAt(level, size) - index * TILE_WIDTH) };
}

/** Every tile of a tree of `size` leaves, lowest level first; 70,000 leaves have 277. */
export function* tilesOf(size: number): Generator<Tile> {
  for (let level = 0; hashesAt(level, size) > 0; level += 1) {
    for (let position = 0; position < hashesAt(level, size); position += TILE_WIDTH) yield tileAt(level, position, size);
  }
}

const indexPath = (index: number): string => {
  const groups: string[] = [];
  for (let rest = index; groups.length === 0 || rest > 0; rest = Math.floor(rest / 1_000)) {
    groups.unshift(String(rest % 1_000).padStart(3, '0'));
  }
  return groups.map((group, at) => (at < groups.length - 1 ? `x${group}` : group)).join('/');
};

const pathOf = (folder: string, { index, width }: Omit<Tile, 'level'>): string =>
  `tile/${folder}/${indexPath(index)}${width === TILE_WIDTH ? '' : `.p/${String(width)}`}`;

/** Returns the path relative to the log's prefix, such as `tile/0/x001/x234/067.p/112`. */
export const tilePath = (tile: Tile): string => pathOf(String(tile.level), tile);
/** Returns a path such as `tile/entries/000`. */
export const bundlePath = (tile: Omit<Tile, 'level'>): string => pathOf('entries', tile);

export type TileRequest = Omit<Tile, 'level'> & { readonly level: number | 'entries' };

const PATH = /^tile\/(entries|0|[1-9]\d?)\/((?:x\d{3}\/)*\d{3})(?:\.p\/([1-9]\d{0,2}))?$/;

/** Parses a tile path. Returns undefined unless it is spelled exactly as `tilePath` or `bundlePath` would write it. */
export function parseTilePath(path: string): TileRequest | undefined {
  const [, level, groups, width] = PATH.exec(path) ?? [];
  if (level === undefined || groups === undefined) return undefined;
  const requested = {
    level: level === 'entries' ? ('entries' as const) : Number(level),
    index: Number(groups.replaceAll(/[x/]/g, '')),
    width: width === undefined ? TILE_WIDTH : Number(width),
  };
  const written = pathOf(level, requested);
  return written === path &&
    requested.width <= TILE_WIDTH &&
    Number(level === 'entries' ? 0 : level) < 64 &&
    Number.isSafeInteger(requested.index)
    ? requested
    : undefined;
}

/** Splits a tile's bytes into hashes. */
export const hashesOf = (bytes: Buffer): Buffer[] =>
  Array.from({ length: bytes.length / HASH_BYTES }, (_, at) => bytes.subarray(at * HASH_BYTES, (at + 1) * HASH_BYTES));
