const isAscii = (text: string): boolean => /^[ -~]*$/.test(text);

/** The zero of the Arabic-Indic, Persian, Devanagari, Bengali, Thai and full-width digits. */
const ZEROS = [0x660, 0x6f0, 0x966, 0x9e6, 0xe50, 0xff10];

function asciiDigit(digit: string): string {
  const code = digit.charCodeAt(0);
  const zero = ZEROS.find((first) => code >= first && code <= first + 9);
  return zero === undefined ? digit : String(code - zero);
}

/** Text with ASCII digits, punctuation and single spaces, and without invisible direction marks. Letters stay as they are. */
export function plainText(text: string): string {
  const plain = isAscii(text)
    ? text
    : text
        .replace(/\p{Cf}/gu, '')
        .replace(/\p{Nd}/gu, asciiDigit)
        .replace(/[\uff01-\uff5e]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
        .replace(/[\u2010-\u2015\u2212]/g, '-');
  return plain.replace(/\s+/g, ' ').trim();
}

/** Lower case without accents. Marks are also dropped before normalising, because sorting a long run of them takes quadratic time. */
export function fold(text: string): string {
  if (isAscii(text)) return text.toLowerCase();
  const bare = text.replace(/\p{M}/gu, '').normalize('NFKD').replace(/\p{M}/gu, '');
  return bare.toLowerCase().replaceAll('ı', 'i').replaceAll('ß', 'ss');
}

/** Texts with the same key differ only in letter case, accents, spaces and punctuation. */
export const textKey = (text: string): string => fold(text).replace(/[^\p{L}\p{N}]+/gu, '');

/** Whether a text contains a question mark. Lookup keys ignore punctuation, but "Nigeria?" must not be read as Nigeria. */
export const isDoubted = (text: string): boolean => /[?¿؟？]/.test(text);

/** A lookup by `textKey`, from each meaning's spellings separated by `|`. */
export function wordTable<T extends string>(spellings: Readonly<Record<T, string>>): ReadonlyMap<string, T> {
  const entries = Object.entries(spellings) as [T, string][];
  return new Map(entries.flatMap(([meaning, words]) => words.split('|').map((word) => [textKey(word), meaning] as const)));
}

/** Builds a value on first use, so that services start without reading CLDR. */
export function lazy<T>(build: () => T): () => T {
  let built: { value: T } | undefined;
  return () => (built ??= { value: build() }).value;
}
