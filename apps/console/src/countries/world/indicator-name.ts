import { useTranslation } from 'react-i18next';

/** What a figure measures; one that came later than this console keeps the publisher's words. */
export function useIndicatorName() {
  const { t, i18n } = useTranslation('world');
  return (code: string, otherwise: string = code): string =>
    i18n.exists(`indicator.${code}`, { ns: 'world' }) ? t(`indicator.${code}` as 'indicator.population') : otherwise;
}
