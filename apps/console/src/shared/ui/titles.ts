import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';

/** Translates the titles of safeguards and services by their code. Entries defined only in a national rulebook use the fallback title. */
export function useTitles() {
  const { t, i18n } = useTranslation('terms');
  return useCallback(
    (code: string, fallback: string = code): string => (i18n.exists(code, { ns: 'terms' }) ? t(code as 'SG-01') : fallback),
    [t, i18n],
  );
}
