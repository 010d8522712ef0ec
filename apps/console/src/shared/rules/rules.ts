import { useTranslation } from 'react-i18next';

type Part = 'question' | 'explanation' | 'remedy';

/** Translates the rulebook's safeguard texts and risk factor names. Text that exists only in a national rulebook is shown as received. */
export function useRules() {
  const { t, i18n } = useTranslation('rules');
  const translateOr = (key: string, fallback: string): string => (i18n.exists(key, { ns: 'rules' }) ? t(key as 'RF-01') : fallback);
  return {
    wordingOf: (code: string, part: Part, fallback = ''): string => translateOr(`${code}.${part}`, fallback),
    factorOf: (code: string, fallback: string = code): string => translateOr(code, fallback),
  };
}
