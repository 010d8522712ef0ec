import type { Given } from '../src/country-data/indicator/source/read-period.js';
import { readAs, refusalOf } from './read-source.js';

/** A damaged document, with part of the position that the rejection message must name. */
export type Variant = readonly [title: string, bytes: Buffer, names: string];
export type Corruption = readonly [title: string, text: string, names: string];

/** Tries every variant. Returns those that were accepted, or whose refusal names another position. */
export async function survivors(source: string, variants: readonly Variant[], given: Given): Promise<string[]> {
  const wrong: string[] = [];
  for (const [title, bytes, names] of variants) {
    try {
      const pointers = (await refusalOf(readAs(source, bytes, given))).map(({ pointer }) => pointer);
      if (!pointers.some((pointer) => pointer.includes(names))) wrong.push(`${title}: names ${pointers.slice(0, 2).join(' | ')}`);
    } catch (error) {
      wrong.push(`${title}: ${error instanceof Error ? error.message : 'failed'}`);
    }
  }
  return wrong;
}

export const INVALID_DOCUMENTS: readonly (readonly [string, Buffer])[] = [
  ['nothing', Buffer.alloc(0)],
  ['noise', Buffer.from(Array.from({ length: 2_000 }, (_, index) => (index * 7919 + 131) % 256))],
  ['a table', Buffer.from('a,b\n1,2\n')],
  ['another page', Buffer.from('<html><body>Moved</body></html>')],
  ['another document', Buffer.from('{"error":{"code":403}}')],
  ['a list of nothing', Buffer.from('[]')],
  ['an empty object', Buffer.from('{}')],
  ['nesting without end', Buffer.from('['.repeat(100_000))],
  [
    'a bomb of entities',
    Buffer.from('<!DOCTYPE a [<!ENTITY b "cccccccc"><!ENTITY d "&b;&b;&b;&b;">]><rss><channel><item>&d;</item></channel></rss>'),
  ],
  [
    'an entity from elsewhere',
    Buffer.from('<!DOCTYPE a [<!ENTITY b SYSTEM "file:///etc/passwd">]><rss><channel><item>&b;</item></channel></rss>'),
  ],
  ['tags without end', Buffer.from('<a>'.repeat(50_000))],
  ['in UTF-16', Buffer.from('\ufeff{"data":[]}', 'utf16le')],
  ['broken letters', Buffer.concat([Buffer.from('{"data":["'), Buffer.from([0xc3, 0x28]), Buffer.from('"]}')])],
];
export const NO_COUNTRIES = ['QQQ', 'ZZ', 'Atlantis', '12', 'Congo-Kinshasa?'];
export const truncations = (text: string): Variant[] =>
  [0.2, 0.4, 0.6, 0.8, 0.95, 0.99].map((part) => [
    `truncated at ${String(part)}`,
    Buffer.from(text.slice(0, Math.floor(text.length * part))),
    '',
  ]);
export const replaced = (text: string, corruptions: readonly Corruption[]): Variant[] =>
  corruptions.map(([from, to, names]) => {
    if (!text.includes(from)) throw new Error(`the sample has no ${from}`);
    return [`${from} → ${to}`, Buffer.from(text.replace(from, to)), names];
  });
