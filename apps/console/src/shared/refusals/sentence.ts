import { useTranslation } from 'react-i18next';
import { useFormat } from '../ui/format.js';
import { numbersIn } from './refusal-text.js';

/** Translates the first key that exists, filling in `values` and the numbers from `detail`. Falls back to the server's `detail`. */
export function useSentence(catalogue: 'imports' | 'directory'): (keys: readonly string[], detail: string, values?: string) => string {
  const { t, i18n } = useTranslation([catalogue, 'refusals']);
  const format = useFormat();
  return (keys, detail, values = '') => {
    const known = keys.find((key) => i18n.exists(key));
    const filled: Readonly<Record<string, string>> = { ...numbersIn(detail, format), values };
    return known === undefined ? detail : t(known as 'refusals:row', filled as { row: string });
  };
}
