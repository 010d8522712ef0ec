import { useTranslation } from 'react-i18next';

/** What the server remarks about a file, in its words. */
const REMARKS = {
  unread: /^not understood and not read: (?<columns>.*)$/s,
  labels: /^labels of row (?<row>\d+) stand over other columns \((?<columns>.*)\): the names of row (?<names>\d+) count$/s,
  nameless: /^cells under columns without a name are not read$/,
  above: /^rows above the header in row (?<row>\d+) are not read$/,
  sheets: /^only the first of (?<sheets>\d+) sheets is read$/,
  'passed-over': /^rows without a file number, .* The first is row (?<row>\d+)$/,
} as const;

/** What was not read of a file although it was accepted, in the language of the page. */
export function useWarning(): (warning: string) => string {
  const { t } = useTranslation('imports');
  return (warning) => {
    for (const [remark, said] of Object.entries(REMARKS)) {
      const found = said.exec(warning);
      if (found !== null) return t(`warning.${remark as 'unread'}`, { columns: '', ...found.groups });
    }
    return warning;
  };
}
