import { COUNTRIES } from '@safeguard/contracts';
import { countryKey, countryWords, parseCountry } from '@safeguard/values';
import type { PublishersCodes } from './places.js';

/** Words that appear in many country names, and so are ignored when suggesting a country. */
const COMMON = new Set(['republic', 'democratic', 'saint', 'islands', 'island', 'united', 'states', 'state', 'south', 'north', 'new']);

/** Recognises countries by ISO code or by name, including the names that publishers use. */
export class CountryNames {
  /** Null means that the name fits several countries, so the analyst decides. */
  private readonly publishers = new Map<string, readonly string[] | null>();
  private readonly english: { readonly country: string; readonly words: readonly string[] }[] = [];

  constructor(known: PublishersCodes) {
    const display = new Intl.DisplayNames('en', { type: 'region', fallback: 'none' });
    for (const [country, , name] of COUNTRIES)
      for (const each of [display.of(country) ?? '', name]) this.english.push({ country, words: countryWords(each) });
    for (const [name, listed] of Object.entries(known.names)) {
      const countries = [listed ?? []].flat();
      if (countries.length > 0) this.publishers.set(countryKey(name), countries);
      this.english.push(...countries.map((country) => ({ country, words: countryWords(name) })));
    }
    for (const name of known.ambiguous) this.publishers.set(countryKey(name), null);
  }

  /** The countries that a cell names; undefined if the analyst must decide. */
  recognise(text: string): readonly string[] | undefined {
    // A cell that still contains a delimiter was split wrongly, so its value is unreliable too. "And" and "Per" are words, not country
    // codes.
    if (/[;|]/.test(text) || text.length > 200 || /^[A-Z][a-z]{1,2}$/.test(text)) return undefined;
    const listed = this.publishers.get(countryKey(text));
    if (listed !== undefined) return listed ?? undefined;
    // Publishers number their footnotes.
    const country = parseCountry(text.replace(/(?<=\p{L}{4})[\s(]*\d{1,2}[)/]?$/u, ''));
    return country === undefined ? undefined : [country];
  }

  /** Up to three countries whose English names share a distinctive word with the text, best first. They are offered, never applied. */
  suggest(text: string): string[] {
    const words = countryWords(text.slice(0, 200));
    const scored = this.english.flatMap(({ country, words: own }) => {
      const shared = own.filter((word) => words.includes(word));
      return shared.every((word) => COMMON.has(word)) ? [] : [{ country, score: shared.length / (own.length + words.length) }];
    });
    return [...new Set(scored.sort((a, b) => b.score - a.score).map(({ country }) => country))].slice(0, 3);
  }
}
