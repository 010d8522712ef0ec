import { useTranslation } from 'react-i18next';

/** Returns a function that describes an entry kind in one sentence. For an unknown kind, it returns the kind's name. */
export function useKindLabel() {
  const { t, i18n } = useTranslation('history');
  return (kind: string): string =>
    i18n.exists(`kind.${kind}`, { ns: 'history' }) ? t(`kind.${kind}` as 'kind.submit') : kind.replaceAll('-', ' ');
}
