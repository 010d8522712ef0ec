import i18next from 'i18next';
import { useTranslation } from 'react-i18next';

const CATALOGUES = ['reasons', 'terms', 'facts'] as const;

/** Translates reason codes (SG-03, G-07, `not-told`) into a language whose catalogues are loaded. */
export function reasonsIn(language: string) {
  const t = i18next.getFixedT(language) as unknown as (key: string) => string;
  return (code: string, guard?: string): string => {
    // `same-person` means a linked case under G-08, but a repeated signatory under other guards. Suspension causes have no guard and never
    // mean a signatory.
    const ofGuard = (guard ?? 'G-08') === 'G-08' && code === 'same-person' ? 'earlier-file' : code;
    // Under G-14 the code is the case reference of the person who would be left behind, which means nothing to a reader.
    const name = guard === 'G-14' && code !== 'family-elsewhere' ? guard : ofGuard;
    const catalogue = CATALOGUES.find((ns) => i18next.exists(name, { lng: language, ns }));
    return catalogue === undefined ? name : t(`${catalogue}:${name}`);
  };
}

export function useReasons() {
  return reasonsIn(useTranslation([...CATALOGUES]).i18n.language);
}

/**
 * Translates the causes of a suspension. A safeguard's title states the goal, such as “Fit to travel”, so the title by itself would suggest
 * that the safeguard is satisfied.
 */
export function causesIn(language: string) {
  const t = i18next.getFixedT(language) as unknown as (key: string, places: object) => string;
  const reasonOf = reasonsIn(language);
  return (code: string): string => (code.startsWith('SG-') ? t('reasons:in-question', { title: reasonOf(code) }) : reasonOf(code));
}

export function useCauses() {
  return causesIn(useTranslation([...CATALOGUES]).i18n.language);
}
