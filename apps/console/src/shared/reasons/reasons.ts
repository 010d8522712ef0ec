import i18next from 'i18next';
import { useTranslation } from 'react-i18next';

const CATALOGUES = ['reasons', 'terms', 'facts'] as const;

/** Codes with which the mesh says why (SG-03, G-07, `not-told`), as people say them in a language whose catalogues are loaded. */
export function reasonsIn(language: string) {
  const t = i18next.getFixedT(language) as unknown as (key: string) => string;
  return (code: string, guard?: string): string => {
    // An earlier file of the same person halts a return; the same person as signer is another matter. Causes name no guard, and no signer.
    const ofGuard = (guard ?? 'G-08') === 'G-08' && code === 'same-person' ? 'earlier-file' : code;
    // Whoever would be left behind is named by their case, which says nothing to a reader.
    const name = guard === 'G-14' && code !== 'family-elsewhere' ? guard : ofGuard;
    const catalogue = CATALOGUES.find((ns) => i18next.exists(name, { lng: language, ns }));
    return catalogue === undefined ? name : t(`${catalogue}:${name}`);
  };
}

export function useReasons() {
  return reasonsIn(useTranslation([...CATALOGUES]).i18n.language);
}

/** Why an approval fell. The title of a safeguard says what is wanted, such as “Fit to travel”: by itself it reads as if that were so. */
export function causesIn(language: string) {
  const t = i18next.getFixedT(language) as unknown as (key: string, places: object) => string;
  const reasonOf = reasonsIn(language);
  return (code: string): string => (code.startsWith('SG-') ? t('reasons:in-question', { title: reasonOf(code) }) : reasonOf(code));
}

export function useCauses() {
  return causesIn(useTranslation([...CATALOGUES]).i18n.language);
}
