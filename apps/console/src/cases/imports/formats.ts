/** Content types by file extension, because browsers disagree about the types of these files. */
const TYPES = {
  csv: 'text/csv',
  tsv: 'text/csv',
  txt: 'text/csv',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  jsonl: 'application/jsonl',
  ndjson: 'application/x-ndjson',
} as const;
export type Format = keyof typeof TYPES;

export const ACCEPTED = Object.keys(TYPES)
  .map((extension) => `.${extension}`)
  .join(',');

export function formatOf({ name }: File): Format | undefined {
  const extension = name.split('.').pop()?.toLowerCase() ?? '';
  return Object.hasOwn(TYPES, extension) ? (extension as Format) : undefined;
}

export const contentTypeOf = (format: Format): string => TYPES[format];
export const isTable = (format: Format): boolean => format !== 'jsonl' && format !== 'ndjson';

const MEGABYTE = 1024 * 1024;
/** Checks the server's size limits in advance, so that the user does not wait for an upload that will be refused. */
export const isTooLarge = ({ size }: File, format: Format): boolean => size > (format === 'xlsx' ? 20 : 64) * MEGABYTE;
