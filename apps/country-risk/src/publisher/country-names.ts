import { COUNTRIES } from '@safeguard/contracts';
import type { PublishersCodes } from '../indicator/source/places.js';

/** The console's languages, and two more that publishers often use. */
const LANGUAGES = ['en', 'fr', 'es', 'ru', 'ar', 'uk', 'ro', 'sq', 'tr', 'de', 'it'];
const FILLERS = new Set(['the', 'of', 'and']);
const ABBREVIATIONS: ReadonlyMap<string, string> = new Map([
  ['st', 'saint'],
  ['rep', 'republic'],
  ['dem', 'democratic'],
]);
/** Words that many countries share, and that therefore suggest none. */
const COMMON = new Set(['republic', 'democratic', 'saint', 'islands', 'island', 'united', 'states', 'state', 'south', 'north', 'new']);

/** The words of a name without case, accents, punctuation or footnote marks. Spelling is never guessed: Niger is not Nigeria. */
function wordsOf(name: string): string[] {
  const plain = name
    .slice(0, 200)
    .normalize('NFD')
    .replace(/\p{M}|['’]|\[\w{1,3}\]/gu, '');
  return (plain.toLowerCase().match(/\p{L}+/gu) ?? []).filter((word) => !FILLERS.has(word)).map((word) => ABBREVIATIONS.get(word) ?? word);
}
/** In any order, so that "Korea, Republic of" equals "Republic of Korea". */
const keyOf = (name: string): string => wordsOf(name).sort().join(' ');

/** Recognises countries by ISO code or by name. */
export class CountryNames {
  private readonly codes = new Map(COUNTRIES.flatMap(([alpha2, alpha3]) => [[alpha2, alpha2] as const, [alpha3, alpha2] as const]));
  /** null: the name fits several countries, so the analyst decides. */
  private readonly names = new Map<string, readonly string[] | null>();
  private readonly english: { readonly country: string; readonly words: readonly string[] }[] = [];

  constructor(known: PublishersCodes) {
    for (const language of LANGUAGES) {
      const display = new Intl.DisplayNames(language, { type: 'region', fallback: 'none' });
      for (const [country] of COUNTRIES) this.add(display.of(country) ?? '', [country], language === 'en');
    }
    for (const [country, , name] of COUNTRIES) this.add(name, [country], true);
    for (const [name, countries] of Object.entries(known.names)) if (countries !== null) this.add(name, [countries].flat(), true);
    for (const name of known.ambiguous) this.names.set(keyOf(name), null);
  }

  /** The countries that a cell names; undefined if the analyst must decide. */
  recognise(text: string): readonly string[] | undefined {
    // A cell that still holds a delimiter was split wrongly, and its value with it.
    if (/[;|]/.test(text)) return undefined;
    const code = this.codes.get(text === text.toLowerCase() ? text.toUpperCase() : text);
    return code === undefined ? (this.names.get(keyOf(text)) ?? undefined) : [code];
  }

  /** Up to three countries whose English names share a distinctive word with the text, best first. They are offered, never applied. */
  suggest(text: string): string[] {
    const words = wordsOf(text);
    const scored = this.english.flatMap(({ country, words: own }) => {
      const shared = own.filter((word) => words.includes(word));
      return shared.every((word) => COMMON.has(word)) ? [] : [{ country, score: shared.length / (own.length + words.length) }];
    });
    return [...new Set(scored.sort((a, b) => b.score - a.score).map(({ country }) => country))].slice(0, 3);
  }

  private add(name: string, countries: readonly string[], isEnglish: boolean): void {
    const key = keyOf(name);
    if (key === '') return;
    const before = this.names.get(key);
    this.names.set(key, before === undefined || before?.join() === countries.join() ? countries : null);
    if (isEnglish) this.english.push(...countries.map((country) => ({ country, words: wordsOf(name) })));
  }
}
