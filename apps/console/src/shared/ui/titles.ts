import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';

/** Titles of safeguards (SG-03) and services (SV-18); what only a national rulebook knows keeps the title it came with. */
export function useTitles() {
  const { t, i18n } = useTranslation('terms');
  return useCallback(
    (code: string, otherwise: string = code): string => (i18n.exists(code, { ns: 'terms' }) ? t(code as 'SG-01') : otherwise),
    [t, i18n],
  );
}
