/**
 * The import limits for one file. A few hundred bytes of ZIP can expand to gigabytes, so each limit is checked before the data is built.
 */
export const IMPORT_LIMITS = {
  'bytes unpacked': 40 * 1024 * 1024,
  lines: 300_000,
  cells: 3_000_000,
  'columns in a table': 200,
  'rows once its tables are joined': 300_000,
  'characters once its tables are joined': 96_000_000,
  'parts of JSON': 800_000,
  'different names of members': 10_000,
  'members of a list or object and of those around it': 50_000,
  'regions of places': 500_000,
  'entries that break a rule or are left out': 100_000,
} as const;

/** Thrown when a file exceeds a limit. The whole file is refused. */
export class OversizedFile extends Error {}

export function checkLimit(what: keyof typeof IMPORT_LIMITS, count: number): void {
  if (count > IMPORT_LIMITS[what]) throw new OversizedFile(`The file holds more than ${String(IMPORT_LIMITS[what])} ${what}.`);
}
