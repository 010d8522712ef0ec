import { useTranslation } from 'react-i18next';

/** What happened, in one sentence; a kind that this console does not know yet keeps its own name. */
export function useKinds() {
  const { t, i18n } = useTranslation('history');
  return (kind: string): string =>
    i18n.exists(`kind.${kind}`, { ns: 'history' }) ? t(`kind.${kind}` as 'kind.submit') : kind.replaceAll('-', ' ');
}
