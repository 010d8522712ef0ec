import { setImmediate } from 'node:timers/promises';
import { Parser } from 'saxen';
import type { ZipEntry } from '../zip-entries.js';
import { tooLarge, unreadable } from './refused-workbook.js';

/** Returns a tag's attribute by name. */
export type Attributes = (name: string) => string | undefined;

/** Receives the tags of a part, by their names without prefix. */
export interface XmlListener {
  open(name: string, attribute: Attributes): void;
  close?(name: string): void;
  /** The text is decoded only on request. */
  text?(text: () => string): void;
}

/** The maximum length of a tag, text or comment, in characters. The parser restarts an unfinished one with every chunk. */
const LONGEST_TOKEN = 512 * 1024;
const MAX_DEPTH = 64;
/** The time limit for reading. It includes the consumer's own time, because other workbooks wait meanwhile. */
const LONGEST_MS = 5 * 60_000;
const NAMED: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

const malformed = (): Error => unreadable('it holds broken XML');
const local = (name: string): string => name.slice(name.indexOf(':') + 1);

/** Copies a text, because V8 keeps longer substrings as views. A short cell would otherwise retain its whole chunk of the sheet. */
const copied = (text: string): string => (text.length < 13 ? text : Buffer.from(text, 'utf16le').toString('utf16le'));

/** Decodes entities here, because the parser corrupts characters beyond U+FFFF. */
function withoutEntities(text: string): string {
  if (!text.includes('&')) return text;
  return text.replace(/&(?:(amp|lt|gt|quot|apos);|#(\d{1,8}|x[\da-fA-F]{1,8});)?/g, (_, name?: string, code?: string) => {
    const point = Number(`0${code ?? 'none'}`);
    const letter = name === undefined ? point <= 0x10ffff && String.fromCodePoint(point) : NAMED[name];
    if (typeof letter !== 'string') throw malformed();
    return letter;
  });
}

function attributesOf(given: () => Record<string, string>): Attributes {
  return (name) => {
    const all = given();
    const value = all[name] ?? (name === 'id' ? Object.entries(all).find(([each]) => each.endsWith(':id'))?.[1] : undefined);
    return value === undefined ? undefined : withoutEntities(value);
  };
}

export async function* textOf(part: ZipEntry): AsyncGenerator<string> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  try {
    for await (const piece of part.content()) yield decoder.decode(piece, { stream: true });
    yield decoder.decode();
  } catch {
    throw unreadable('a part of it is damaged');
  }
}

function parserFor(listener: XmlListener, onTag: () => void): Parser {
  let depth = 0;
  const refuse = (): never => {
    throw malformed();
  };
  return new Parser()
    .on('error', refuse)
    .on('warn', refuse) // A skipped attribute might have given a cell's position.
    .on('attention', refuse) // This reports a document type, which may declare entities.
    .on('text', (text) => listener.text?.(() => copied(withoutEntities(text))))
    .on('cdata', (text) => listener.text?.(() => copied(text)))
    .on('openTag', (name, attributes) => {
      if ((depth += 1) > MAX_DEPTH) refuse();
      onTag();
      listener.open(local(name), attributesOf(attributes));
    })
    .on('closeTag', (name) => {
      depth -= 1;
      listener.close?.(local(name));
    });
}

/** Unpacks and parses a part, and pauses after each chunk so that nothing is read ahead of the consumer. Throws `RefusedTable`. */
export async function* parseInPieces(part: ZipEntry, listener: XmlListener): AsyncGenerator<void> {
  let sinceTag = 0;
  const parser = parserFor(listener, () => (sinceTag = 0));
  const endsAt = performance.now() + LONGEST_MS;
  let rest = '';
  for await (const piece of textOf(part)) {
    if (performance.now() > endsAt) throw tooLarge('the workbook takes too long to read');
    if ((sinceTag += piece.length) > LONGEST_TOKEN) throw tooLarge('the workbook holds a tag or text without end');
    // Writes only whole tags, because the parser mistakes a `>` in an unfinished attribute for the end of the tag.
    const text = rest + piece;
    const cut = Math.max(text.lastIndexOf('<'), 0);
    parser.write(text.slice(0, cut));
    rest = text.slice(cut);
    yield;
    await setImmediate(); // Lets the service answer other requests.
  }
  parser.write(rest).end();
  yield;
}

/** Parses a part to its end. */
export async function parseWhole(part: ZipEntry, listener: XmlListener): Promise<void> {
  const pieces = parseInPieces(part, listener);
  while ((await pieces.next()).done !== true);
}
