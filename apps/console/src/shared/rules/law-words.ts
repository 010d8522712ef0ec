import type { LawWords } from '@safeguard/vocabulary/legal-sources';
import { useTranslation } from 'react-i18next';
import { comma, useFormat } from '../ui/format.js';

/** Returns the words with which the page's language cites legal sources. */
export function useLawWords(): LawWords {
  const { t, i18n } = useTranslation('law');
  const format = useFormat();
  return {
    law: (key, values = {}) => (i18n.exists(key, { ns: 'law' }) ? t(key as 'law.EC', { replace: values }) : ''),
    day: format.dayInWords,
    details: (parts) => parts.join(comma()),
  };
}
