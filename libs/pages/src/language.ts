import { isLanguage, isPersonLanguage } from '@safeguard/contracts';
import type { Language, PersonLanguage } from '@safeguard/contracts';
import Negotiator from 'negotiator';

export { directionOf, isLanguage, LANGUAGES } from '@safeguard/contracts';
export type { Language } from '@safeguard/contracts';

const baseOf = (tag: string): string | undefined => tag.split('-', 1)[0]?.toLowerCase();

/** Returns the first of these tags (`uk-UA`) that the pages support. */
export const firstSupportedLanguage = (spoken: readonly string[]): Language | undefined => spoken.map(baseOf).find(isLanguage);

const COOKIE = 'page-language';

/** Stores the chosen language for a year. `isSecure` says whether the page is served over HTTPS. */
export const languageCookie = (language: Language, isSecure: boolean): string =>
  `${COOKIE}=${language}; Path=/; Max-Age=31536000; SameSite=Lax; HttpOnly${isSecure ? '; Secure' : ''}`;

/** The parts of a request that indicate the reader's language. */
export interface LanguageRequest {
  readonly url?: string | undefined;
  readonly headers: { readonly cookie?: string | undefined; readonly 'accept-language'?: string | undefined };
}

function codeInQuery({ url }: Pick<LanguageRequest, 'url'>): string | null {
  const query = new URLSearchParams(url?.split('?', 2)[1]);
  return query.get('lang') ?? query.get('language'); // `language` is used in the links that are sent to evidence signatories.
}

/** Returns the language chosen in the request's query. */
export const languageInQuery = (request: Pick<LanguageRequest, 'url'>): Language | undefined => [codeInQuery(request)].find(isLanguage);

/** The codes chosen now and earlier, and then those that the browser asks for. */
const wantedCodes = (request: LanguageRequest): unknown[] => [
  codeInQuery(request),
  new RegExp(`(?:^|;\\s*)${COOKIE}=([a-z]{2})(?:;|$)`).exec(request.headers.cookie ?? '')?.[1],
  ...acceptedLanguages(request).map(baseOf),
];

/** Returns the first supported language that the reader wants. */
export const chooseLanguage = (request: LanguageRequest): Language => wantedCodes(request).find(isLanguage) ?? 'en';

/** Does the same for a page that the returning person reads, which has further languages. */
export const choosePersonLanguage = (request: LanguageRequest): PersonLanguage => wantedCodes(request).find(isPersonLanguage) ?? 'en';

/** The tags that a browser asks for, most wanted first. */
export function acceptedLanguages({ headers }: LanguageRequest): string[] {
  return new Negotiator({ headers: { 'accept-language': headers['accept-language'] ?? '' } }).languages();
}

/**
 * Chooses the language for a person whose languages are on record. They override the browser's preference, but not a choice made on the
 * page.
 */
export const chooseLanguageForPerson = (request: LanguageRequest, spoken: readonly string[]): Language =>
  languageInQuery(request) ?? firstSupportedLanguage(spoken) ?? chooseLanguage(request);
