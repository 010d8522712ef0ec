import { useTranslation } from 'react-i18next';
import type { components } from '../api/schema.js';
import { comma, useFormat } from '../ui/format.js';

type Source = components['schemas']['SourceView'];

/** Returns bracketed notes on a legal source: whether it is not in force or will cease to be, and whether it is unverified. */
export function useSourceNotes(): (source: Source) => string {
  const { t } = useTranslation('terms');
  const format = useFormat();
  const periodOf = ({ from, until, inForce }: Source): string[] => {
    if (until !== undefined) return [t(inForce ? 'source.until' : 'source.ended', { day: format.day(until) })];
    return inForce || from === undefined ? [] : [t('source.from', { day: format.day(from) })];
  };
  return (source) => {
    const notes = [...periodOf(source), ...(source.verify === true ? [t('source.verify')] : [])];
    return notes.length === 0 ? '' : ` (${notes.join(comma())})`;
  };
}
