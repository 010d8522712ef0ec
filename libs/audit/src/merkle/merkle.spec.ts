import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { EMPTY_ROOT, leafHash, nodeHash, rootOfRow } from './hash.js';
import { consistencyRanges, includes, inclusionRanges, isConsistent } from './proof.js';
import { bundlePath, hashesAt, parseTilePath, tilePath, tilesOf } from './tile.js';
import { consistencyProof, inclusionProof, rootsOf, treeRoot } from './tree-reader.js';
import type { ReadParts } from './tree-reader.js';

/** The eight leaves of Certificate Transparency's test vectors. `ROOTS` holds the root after each leaf. */
const LEAVES = ['', '00', '10', '2021', '3031', '40414243', '5051525354555657', '606162636465666768696a6b6c6d6e6f'].map((hex) =>
  Buffer.from(hex, 'hex'),
);
const ROOTS = [
  '6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d',
  'fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125',
  'aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77',
  'd37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7',
  '4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4',
  '76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef',
  'ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c',
  '5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328',
];

/** A literal implementation of RFC 6962, 2.1, which shares no code with the code under test. */
function mth(entries: readonly Buffer[]): Buffer {
  const sha = (...parts: Uint8Array[]): Buffer => createHash('sha256').update(Buffer.concat(parts)).digest();
  if (entries.length === 0) return sha();
  if (entries.length === 1) return sha(Buffer.of(0), entries[0] as Buffer);
  let k = 1;
  while (k * 2 < entries.length) k *= 2;
  return sha(Buffer.of(1), mth(entries.slice(0, k)), mth(entries.slice(k)));
}

const entriesOf = (count: number): Buffer[] => Array.from({ length: count }, (_, at) => Buffer.from(`entry ${String(at)}`));

/** Returns a reader that computes tile hashes directly from their leaves, as the specification defines them. */
function readerOf(entries: readonly Buffer[]): ReadParts {
  const leaves = entries.map(leafHash);
  const known = new Map<string, Buffer>();
  const hashAt = (from: number, span: number): Buffer => {
    const key = `${String(from)}+${String(span)}`;
    const hash = known.get(key) ?? rootOfRow(Buffer.concat(leaves.slice(from, from + span)));
    known.set(key, hash);
    return hash;
  };
  return (parts) =>
    Promise.resolve(
      parts.map(({ tile: { level, index }, from, count }) =>
        Buffer.concat(Array.from({ length: count }, (_, at) => hashAt((index * 256 + from + at) * 256 ** level, 256 ** level))),
      ),
    );
}

describe('RFC 6962', () => {
  test('computes the roots of the published vectors', () => {
    expect(EMPTY_ROOT.toString('hex')).toBe('e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855');
    ROOTS.forEach((root, at) => expect(rootOfRow(Buffer.concat(LEAVES.slice(0, at + 1).map(leafHash))).toString('hex')).toBe(root));
  });

  test('computes the inclusion and consistency proofs of the published vectors', async () => {
    const hex = (hashes: readonly Buffer[]): string[] => hashes.map((hash) => hash.toString('hex'));
    expect(hex(await inclusionProof(5, 8, readerOf(LEAVES)))).toEqual([
      'bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b',
      'ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0',
      ROOTS[3],
    ]);
    expect(hex(await consistencyProof(6, 8, readerOf(LEAVES)))).toEqual([
      '0ebc5d3437fbe2db158b9f126a1d118e308181031d0a949f8dededebc558ef6a',
      'ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0',
      ROOTS[3],
    ]);
    expect(hex(await consistencyProof(2, 5, readerOf(LEAVES.slice(0, 5))))).toEqual([
      '5f083f0a1a33ca076a95279832580db3e0ef4584bdff1f54c8a360f50de3031e',
      'bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b',
    ]);
  });

  test("computes the paths of section 2.1.3: leaves 0, 3, 4 and 6 of 7, and the trees of 3, 4 and 6", () => {
    const spans = (ranges: readonly { from: number; to: number }[]): number[][] => ranges.map(({ from, to }) => [from, to]);
    expect(spans(inclusionRanges(0, 7))).toEqual([[1, 2], [2, 4], [4, 7]]);
    expect(spans(inclusionRanges(3, 7))).toEqual([[2, 3], [0, 2], [4, 7]]);
    expect(spans(inclusionRanges(4, 7))).toEqual([[5, 6], [6, 7], [0, 4]]);
    expect(spans(inclusionRanges(6, 7))).toEqual([[4, 6], [0, 4]]);
    expect(spans(consistencyRanges(3, 7))).toEqual([[2, 3], [3, 4], [0, 2], [4, 7]]);
    expect(spans(consistencyRanges(4, 7))).toEqual([[4, 7]]);
    expect(spans(consistencyRanges(6, 7))).toEqual([[4, 6], [6, 7], [0, 4]]);
  }); // prettier-ignore

  test('proves every leaf and every prefix of each tree with up to 40 leaves', async () => {
    for (let size = 1; size <= 40; size += 1) {
      const entries = entriesOf(size);
      const read = readerOf(entries);
      const root = mth(entries);
      for (let at = 0; at < size; at += 1) {
        expect(includes(root, size, at, entries[at] as Buffer, await inclusionProof(at, size, read))).toBe(true);
        const older = { size: at + 1, root: mth(entries.slice(0, at + 1)) };
        expect(isConsistent(older, { size, root }, await consistencyProof(at + 1, size, read))).toBe(true);
      }
    }
  });

  test('verifies proofs across tiles, and rejects a changed proof, root, index or entry', async () => {
    const entries = entriesOf(66_000);
    const read = readerOf(entries);
    const newer = { size: entries.length, root: await treeRoot(entries.length, read) };
    expect(newer.root).toEqual(mth(entries));
    for (const index of [0, 255, 256, 65_535, 65_536, 65_999]) {
      const path = await inclusionProof(index, newer.size, read);
      const entry = entries[index] as Buffer;
      expect(includes(newer.root, newer.size, index, entry, path)).toBe(true);
      expect(includes(newer.root, newer.size, index === 0 ? 1 : index - 1, entry, path)).toBe(false);
      expect(includes(newer.root, newer.size, index, Buffer.from('another'), path)).toBe(false);
      expect(includes(newer.root, newer.size, index, entry, path.slice(1))).toBe(false);
      expect(includes(newer.root, newer.size, index, entry, [...path, newer.root])).toBe(false);
    }
    for (const size of [1, 256, 257, 65_536, 65_999]) {
      const [root] = await rootsOf([{ from: 0, to: size }], size, read);
      const path = await consistencyProof(size, newer.size, read);
      expect(isConsistent({ size, root: root as Buffer }, newer, path)).toBe(true);
      expect(isConsistent({ size, root: leafHash(Buffer.of(1)) }, newer, path)).toBe(false);
      expect(isConsistent({ size, root: root as Buffer }, newer, path.slice(1))).toBe(false);
    }
  });

  test('rejects a leaf outside the tree, and a tree that shrank', () => {
    const entry = Buffer.from('only');
    const root = leafHash(entry);
    for (const index of [-1, 1]) {
      expect(includes(root, 1, index, entry, [])).toBe(false);
      expect(() => inclusionRanges(index, 1)).toThrow('not in the tree');
    }
    expect(isConsistent({ size: 2, root }, { size: 1, root }, [])).toBe(false);
    for (const older of [0, 2]) expect(() => consistencyRanges(older, 1)).toThrow('empty or larger');
  });

  test('rejects a proof with one changed byte', async () => {
    const entries = entriesOf(300);
    const read = readerOf(entries);
    const root = mth(entries);
    await fc.assert(
      fc.property(fc.nat(299), fc.nat(), fc.integer({ min: 1, max: 255 }), async (index, at, mask) => {
        const path = (await inclusionProof(index, 300, read)).map((hash) => Buffer.from(hash));
        const bytes = path[at % path.length] as Buffer;
        bytes[at % 32] = (bytes[at % 32] as number) ^ mask;
        expect(includes(root, 300, index, entries[index] as Buffer, path)).toBe(false);
      }),
    );
    expect(nodeHash(leafHash(Buffer.of(1)), leafHash(Buffer.of(2)))).not.toEqual(nodeHash(leafHash(Buffer.of(2)), leafHash(Buffer.of(1))));
  });
});

describe('C2SP tlog-tiles', () => {
  test('a tree of 70,000 leaves has the tiles that the specification lists', () => {
    const tiles = [...tilesOf(70_000)];
    expect(tiles.filter(({ level, width }) => level === 0 && width === 256)).toHaveLength(273);
    expect(tiles.filter(({ width }) => width < 256)).toEqual([
      { level: 0, index: 273, width: 112 },
      { level: 1, index: 1, width: 17 },
      { level: 2, index: 0, width: 1 },
    ]);
    expect([...tilesOf(256)]).toEqual([{ level: 0, index: 0, width: 256 }, { level: 1, index: 0, width: 1 }]); // prettier-ignore
    expect([...tilesOf(0)]).toEqual([]);
    expect(hashesAt(1, 70_000)).toBe(273);
  });

  test('writes tile paths as specified and parses no other spelling', () => {
    expect(tilePath({ level: 0, index: 1_234_067, width: 256 })).toBe('tile/0/x001/x234/067');
    expect(tilePath({ level: 1, index: 0, width: 17 })).toBe('tile/1/000.p/17');
    expect(bundlePath({ index: 273, width: 112 })).toBe('tile/entries/273.p/112');
    expect(parseTilePath('tile/63/x001/x234/067.p/255')).toEqual({ level: 63, index: 1_234_067, width: 255 });
    expect(parseTilePath('tile/entries/000')).toEqual({ level: 'entries', index: 0, width: 256 });
    for (const path of [
      'tile/00/000', 'tile/64/000', 'tile/0/0', 'tile/0/1000', 'tile/0/x000/001', 'tile/0/001/002', 'tile/0/000.p/0', 'tile/0/000.p/256',
      'tile/0/000.p/017', 'tile/0/000.p/', 'tile/-1/000', 'tile/0/000/', 'tile/0/x999/x999/x999/x999/x999/x999/999', 'tile/0/../000', '',
    ]) expect(parseTilePath(path)).toBeUndefined(); // prettier-ignore
  });
});
