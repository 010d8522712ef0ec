/** What is read, by the end of a file's name: browsers do not agree on the types of these. */
const TYPES = {
  csv: 'text/csv',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  jsonl: 'application/jsonl',
  ndjson: 'application/x-ndjson',
} as const;
export type Format = keyof typeof TYPES;

export const ACCEPTED = Object.keys(TYPES)
  .map((end) => `.${end}`)
  .join(',');

export function formatOf({ name }: File): Format | undefined {
  const end = name.split('.').pop()?.toLowerCase() ?? '';
  return Object.hasOwn(TYPES, end) ? (end as Format) : undefined;
}

/** In what the letters of a text file are written. A guess would turn every letter outside of ASCII into another. */
export const ENCODINGS = ['utf-8', 'windows-1252', 'utf-16le'] as const;
export type Encoding = (typeof ENCODINGS)[number];

export const contentTypeOf = (format: Format, encoding: Encoding): string =>
  format === 'xlsx' ? TYPES.xlsx : `${TYPES[format]}; charset=${encoding}`;
