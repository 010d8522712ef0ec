import { useTranslation } from 'react-i18next';

type Part = 'question' | 'explanation' | 'remedy';

/** What the rulebook says of a safeguard, or calls a risk factor; what only a national rulebook knows is said as it came. */
export function useRules() {
  const { t, i18n } = useTranslation('rules');
  const known = (key: string, otherwise: string): string => (i18n.exists(key, { ns: 'rules' }) ? t(key as 'RF-01') : otherwise);
  return {
    wordingOf: (code: string, part: Part, otherwise = ''): string => known(`${code}.${part}`, otherwise),
    factorOf: (code: string, otherwise: string = code): string => known(code, otherwise),
  };
}
