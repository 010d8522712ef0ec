import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';

/** Patterns of the server's warnings about a file, by translation key. */
const ABOUT_FILE = {
  'imports:warning.unread': /^not understood and not read: (?<columns>.*)$/s,
  'imports:warning.labels':
    /^labels of row (?<row>\d+) stand over other columns \((?<columns>.*)\): the names of row (?<names>\d+) count$/s,
  'imports:warning.nameless': /^cells under columns without a name are not read$/,
  'imports:warning.above': /^rows above the header in row (?<row>\d+) are not read$/,
  'imports:warning.sheets': /^only the first of (?<sheets>\d+) sheets is read$/,
  'imports:warning.passed-over': /^rows without a file number, .* The first is row (?<row>\d+)$/,
  'import-mapping:warning.labels': /^labels of row (?<row>\d+) stand over other columns \((?<columns>.*)\): the labels count$/s,
  'import-mapping:warning.sheet': /^only sheet (?<sheet>\d+) of (?<sheets>\d+) is read$/,
  'import-mapping:warning.ignored': /^left out as the mapping says: (?<columns>.*)$/s,
  'import-mapping:warning.moved': /^a column that is mapped by its position has moved/,
  'import-mapping:warning.lost': /^no column is read any more for (?<facts>[\w, ]+), so /,
  'import-mapping:warning.free-text': /^free text is not stored: (?<columns>.*)$/s,
} as const;

/** The opening words of each warning about rows. */
const ABOUT_ROWS = {
  'repeated-header': 'repeats the header',
  total: 'is a total',
  note: 'is a note',
  merged: 'has a value from a merged cell',
  'merged-across': 'is merged with',
  hidden: 'is hidden',
  'read-less': 'is on file from an earlier version',
  erased: 'has the file number of an erased case',
  'lost-letters': 'letters were lost',
  'lost-digits': 'a spreadsheet has shortened',
  century: 'the year has two digits',
  'serial-number': 'is a spreadsheet’s day number',
  'time-zone': 'is a time in UTC',
  calendar: 'may be a date in another calendar',
  unplaced: 'may hold a court order',
  congo: 'Congo may be',
  namibia: 'NA and NR',
  language: 'is not a known language',
  age: 'is not an age',
  extension: 'the telephone extension',
} as const;
const ROWS = /^rows? (?<rows>[\d, ]+?)(?: and (?<more>\d+) more)?: (?:column (?<column>.*?): )?(?<text>.*)$/s;

/** Translates a warning about what was omitted or assumed in an accepted file. */
export function useWarning(): (warning: string) => string {
  const { t } = useTranslation(['imports', 'import-mapping']);
  const { nameOf } = useFacts();
  return (warning) => {
    for (const [key, pattern] of Object.entries(ABOUT_FILE)) {
      const found = pattern.exec(warning);
      if (found === null) continue;
      const columns =
        found.groups?.['facts']
          ?.split(', ')
          .map((fact) => nameOf(fact))
          .join(' · ') ?? '';
      return t(key as 'imports:warning.unread', { columns, ...found.groups });
    }
    const { rows = '', more, column, text = '' } = ROWS.exec(warning)?.groups ?? {};
    const [key] = Object.entries(ABOUT_ROWS).find(([, start]) => text.startsWith(start)) ?? [];
    if (key === undefined) return warning;
    const listed = more === undefined ? rows : `${rows} (+${more})`;
    const place = column === undefined ? t('import-mapping:rows', { rows: listed }) : t('import-mapping:cells', { rows: listed, column });
    return `${place} ${t(`import-mapping:row.${key as keyof typeof ABOUT_ROWS}`)}`;
  };
}
