import { charsetAt } from '@safeguard/platform';
import { RefusedFile } from './refused-file.js';

/** Encodings that a caller may name in `Content-Type: …; charset=`. UTF-8 is assumed and must be without errors. */
const CHARSETS: Readonly<Record<string, string>> = {
  'utf-8': 'utf-8',
  utf8: 'utf-8',
  'us-ascii': 'utf-8',
  'windows-1252': 'windows-1252',
  'iso-8859-1': 'windows-1252',
  'utf-16le': 'utf-16le',
  'utf-16': 'utf-16le',
};

export function charsetOf(contentType: string): string {
  const named = /;\s*charset\s*=\s*"?([^";\s]+)"?/i.exec(contentType)?.[1]?.toLowerCase() ?? 'utf-8';
  const charset = CHARSETS[named];
  if (charset === undefined) throw new RefusedFile('charset', 'charset must be utf-8, utf-16le or windows-1252');
  return charset;
}

/**
 * Text of a stream of bytes, decoded strictly: a name with a broken letter is not imported as another name. A byte order mark
 * decides and is dropped. Guessing would turn every letter outside ASCII into another: who sends Windows-1252 says so.
 */
export async function* decodeText(bytes: AsyncIterable<Uint8Array>, charset: string): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  const decode = (chunk?: Uint8Array): string => {
    try {
      decoder ??= new TextDecoder(charsetAt(chunk ?? new Uint8Array(), charset), { fatal: true });
      return chunk === undefined ? decoder.decode() : decoder.decode(chunk, { stream: true });
    } catch (cause) {
      const advice = charset === 'utf-8' ? '; name another encoding as Content-Type: text/csv; charset=windows-1252' : '';
      throw new RefusedFile('encoding', `the file is not valid ${charset}${advice}`, undefined, { cause });
    }
  };
  for await (const chunk of bytes) {
    const text = decode(chunk);
    if (text !== '') yield text;
  }
  const rest = decode();
  if (rest !== '') yield rest;
}
