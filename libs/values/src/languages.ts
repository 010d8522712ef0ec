import { FURTHER_LANGUAGES, languageNamesIn, LANGUAGES } from '@safeguard/contracts';
import { isDoubted, lazy, plainText, textKey, wordTable } from './text.js';

/** Everyday names that CLDR lacks or spells differently. */
const OTHER_NAMES = wordTable({
  bin: 'Edo|Edo (Bini)',
  bn: 'Bengali',
  fa: 'Farsi',
  ish: 'Esan|Ishan',
  mis: 'Other|Other language',
  pcm: 'Pidgin|Pidgin English|Nigerian Pidgin English|Naija|Naija Pidgin|Broken English|Pidgin-Englisch|Nigerianisches Pidgin-Englisch',
  prs: 'Dari',
  ro: 'Moldovan|Moldavian|Moldauisch|молдавский',
  rom: 'Romani|Romanes',
  tl: 'Tagalog',
  tw: 'Twi',
  urh: 'Urhobo',
  zh: 'Mandarin',
});

const LETTERS = Array.from({ length: 26 }, (_, index) => String.fromCharCode(97 + index));
const longer = (codes: readonly string[]): string[] => codes.flatMap((code) => LETTERS.map((letter) => code + letter));
const namesIn = (language: string): Intl.DisplayNames => new Intl.DisplayNames(language, { type: 'language', fallback: 'none' });
const english = lazy(() => namesIn('en'));

/**
 * Maps each language's CLDR names, including its name in the language itself, to its code. A name shared by two languages maps to
 * undefined.
 */
const codesByName = lazy(() => {
  const short = longer(LETTERS);
  const codes = [...short, ...longer(short)].filter(
    (code) => english().of(code) !== undefined && Intl.getCanonicalLocales(code)[0] === code,
  );
  const translated = LANGUAGES.map(namesIn);
  const names = new Map<string, string | undefined>();
  for (const code of codes) {
    const own = code.length === 2 && Intl.DisplayNames.supportedLocalesOf(code).length > 0 ? [namesIn(code)] : [];
    for (const display of [...translated, ...own]) {
      const key = textKey(display.of(code) ?? '');
      names.set(key, !names.has(key) || names.get(key) === code ? code : undefined);
    }
  }
  for (const code of codes) names.set(textKey(english().of(code) ?? ''), code);
  names.delete('');
  // The names that the console shows must be read too.
  for (const nameOf of LANGUAGES.map(languageNamesIn)) for (const code of FURTHER_LANGUAGES) names.set(textKey(nameOf(code)), code);
  return new Map([...names, ...OTHER_NAMES]);
});

export interface ParsedLanguage {
  /** ISO 639, with a script or region if the text had one. */
  readonly code: string;
  /** The text looks like a language code, but CLDR lists no such language. It may be a country code, such as MD. */
  readonly isUnlisted: boolean;
}

/** A language by code or name. A three-letter text is tried as a name first: the code of Edo is `bin`. */
export function parseLanguage(text: string): ParsedLanguage | undefined {
  const plain = plainText(text).replace(/\.$/, '');
  if (isDoubted(plain) || plain.length > 60) return undefined;
  const [, language, script, region] = /^([a-z]{2,3})(?:[-_]([a-z]{4}))?(?:[-_]([a-z]{2}|\d{3}))?$/.exec(plain.toLowerCase()) ?? [];
  const named = language?.length === 2 && script === undefined ? undefined : codesByName().get(textKey(plain));
  if (named !== undefined) return { code: named, isUnlisted: false };
  if (language === undefined) return undefined;
  // "ron" and "rum" become `ro`, the code by which partners are matched.
  const [canonical = language] = Intl.getCanonicalLocales(language);
  const parts = [
    canonical.length === 2 ? canonical : language,
    script?.replace(/^./, (first) => first.toUpperCase()),
    region?.toUpperCase(),
  ];
  const isListed = english().of(language) !== undefined || [...OTHER_NAMES.values()].some((code) => code === language);
  return { code: parts.filter((part) => part !== undefined).join('-'), isUnlisted: !isListed };
}
