import { normalizeEncoding } from '@exodus/bytes/encoding-lite.js';

export const ENCODINGS = [
  ...['utf-8', 'utf-16le', 'utf-16be', 'windows-1252', 'windows-1250', 'windows-1251', 'windows-1253', 'windows-1254', 'windows-1256'],
  ...['windows-1257', 'iso-8859-2', 'iso-8859-5', 'iso-8859-15', 'koi8-r', 'koi8-u', 'ibm866', 'cp850', 'macintosh'],
] as const;

/** Returns the entry of `ENCODINGS` for a charset label such as `latin1` or `CP1251`. */
export function encodingNamed(label: string): string | undefined {
  const name = label.toLowerCase() === 'us-ascii' ? 'utf-8' : (normalizeEncoding(label) ?? label.toLowerCase());
  return ENCODINGS.find((known) => known === name);
}
