import type { Language } from '@safeguard/pages';
import { AR } from './texts/ar.js';
import { EN } from './texts/en.js';
import { ES } from './texts/es.js';
import { FR } from './texts/fr.js';
import type { RequestTexts } from './texts/request-texts.js';
import { RO } from './texts/ro.js';
import { RU } from './texts/ru.js';
import { SQ } from './texts/sq.js';
import { TR } from './texts/tr.js';
import { UK } from './texts/uk.js';

export const REQUEST_TEXTS: Readonly<Record<Language, RequestTexts>> = {
  en: EN,
  fr: FR,
  es: ES,
  ro: RO,
  sq: SQ,
  uk: UK,
  ru: RU,
  tr: TR,
  ar: AR,
};
