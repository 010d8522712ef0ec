/** The languages of the console, mail and public pages. Each is listed under its own name, which is what users look for. */
export const LANGUAGE_NAMES = {
  en: 'English',
  de: 'Deutsch',
  fr: 'Français',
  es: 'Español',
  ro: 'Română',
  sq: 'Shqip',
  uk: 'Українська',
  ru: 'Русский',
  tr: 'Türkçe',
  ar: 'العربية',
} as const;
export type Language = keyof typeof LANGUAGE_NAMES;
export const LANGUAGES = Object.keys(LANGUAGE_NAMES) as readonly Language[];
export const isLanguage = (value: unknown): value is Language => typeof value === 'string' && Object.hasOwn(LANGUAGE_NAMES, value);

/** The languages of everything that the person reads. The further ones have no translation of the staff's texts. */
export const PERSON_LANGUAGE_NAMES = { ...LANGUAGE_NAMES, vi: 'Tiếng Việt' } as const;
export type PersonLanguage = keyof typeof PERSON_LANGUAGE_NAMES;
export const PERSON_LANGUAGES = Object.keys(PERSON_LANGUAGE_NAMES) as readonly PersonLanguage[];
export const isPersonLanguage = (value: unknown): value is PersonLanguage =>
  typeof value === 'string' && Object.hasOwn(PERSON_LANGUAGE_NAMES, value);

/** Returns a language's text direction. */
export const directionOf = (language: string): 'ltr' | 'rtl' => (language === 'ar' ? 'rtl' : 'ltr');
