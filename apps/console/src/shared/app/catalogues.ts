import BUNDLES from 'virtual:catalogues';

/** Each in its own name, as people look for it. */
export const LANGUAGES = {
  en: 'English',
  fr: 'Français',
  es: 'Español',
  ru: 'Русский',
  uk: 'Українська',
  ro: 'Română',
  sq: 'Shqip',
  tr: 'Türkçe',
  ar: 'العربية',
} as const;
export type Language = keyof typeof LANGUAGES;

const KEPT = 'language';
// eslint-disable-next-line no-restricted-globals -- a setting, and nothing about anybody
const settings = localStorage;
const isLanguage = (code: string | null | undefined): code is Language => typeof code === 'string' && Object.hasOwn(LANGUAGES, code);

/** The one chosen here before, else the first of the browser's that we have. */
export function preferred(): Language {
  const kept = settings.getItem(KEPT);
  return isLanguage(kept) ? kept : (navigator.languages.map((tag) => tag.split('-')[0]).find(isLanguage) ?? 'en');
}

export function keepLanguage(language: Language): void {
  settings.setItem(KEPT, language);
}

/** Fetches the bundle that holds a namespace: the name of a feature folder in any layer, or of a folder of the vocabulary. */
export const catalogueOf = (name: string, language: string) =>
  BUNDLES.find(({ namespaces }) => namespaces.includes(name))?.load[language]?.();
