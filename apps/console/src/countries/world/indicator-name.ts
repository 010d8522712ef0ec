import { useTranslation } from 'react-i18next';

/** Returns an indicator's translated name. An indicator that is newer than this console keeps the publisher's title. */
export function useIndicatorName() {
  const { t, i18n } = useTranslation('world');
  return (code: string, otherwise: string = code): string =>
    i18n.exists(`indicator.${code}`, { ns: 'world' }) ? t(`indicator.${code}` as 'indicator.population') : otherwise;
}
