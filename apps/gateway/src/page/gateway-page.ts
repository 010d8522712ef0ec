import type { PersonLanguage } from '@safeguard/contracts';
import { chooseLanguage, choosePersonLanguage, renderPage, INLINE_STYLE } from '@safeguard/pages';
import type { LanguageRequest, Frame, Html, Language } from '@safeguard/pages';
import type { Catalogue, PersonCatalogue } from './catalogues.js';
import { CATALOGUES, PERSON_CATALOGUES } from './catalogues.js';

/** The language and catalogue for a page. */
export interface PageLocale {
  readonly language: Language;
  readonly text: Catalogue;
}

export function localeOf(request: LanguageRequest): PageLocale {
  const language = chooseLanguage(request);
  return { language, text: CATALOGUES[language] };
}

/** The same for a page that the returning person may read. */
export interface PersonLocale {
  readonly language: PersonLanguage;
  readonly text: PersonCatalogue;
}

export function personLocaleOf(request: LanguageRequest): PersonLocale {
  const language = choosePersonLanguage(request);
  return { language, text: PERSON_CATALOGUES[language] };
}

/** Renders one of the gateway's own pages. */
export const gatewayPage = ({ language }: PageLocale, title: string, content: Html, again?: Frame['again']): string =>
  renderPage({ language, title, head: INLINE_STYLE, ...(again && { again }) }, content);
