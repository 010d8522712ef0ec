import { useTranslation } from 'react-i18next';
import { useFormat } from '../ui/format.js';
import { numbersIn } from './words.js';

/** The first of these sentences that a catalogue has, with the numbers of `detail` and the `values`; where none has, `detail` as the server says it. */
export function useSentence(catalogue: 'imports' | 'directory'): (keys: readonly string[], detail: string, values?: string) => string {
  const { t, i18n } = useTranslation([catalogue, 'refusals']);
  const format = useFormat();
  return (keys, detail, values = '') => {
    const known = keys.find((key) => i18n.exists(key));
    const filled: Readonly<Record<string, string>> = { ...numbersIn(detail, format), values };
    return known === undefined ? detail : t(known as 'refusals:row', filled as { row: string });
  };
}
