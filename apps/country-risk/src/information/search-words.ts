/** PostgreSQL's text search configurations, by ISO 639-1 code. Words of other languages are matched without stemming. */
const CONFIGURATIONS: Readonly<Record<string, string>> = {
  ar: 'arabic',
  da: 'danish',
  de: 'german',
  el: 'greek',
  en: 'english',
  es: 'spanish',
  fi: 'finnish',
  fr: 'french',
  hu: 'hungarian',
  it: 'italian',
  nl: 'dutch',
  no: 'norwegian',
  pt: 'portuguese',
  ro: 'romanian',
  ru: 'russian',
  sv: 'swedish',
  tr: 'turkish',
};

export const configurationOf = (language: string): string => CONFIGURATIONS[language] ?? 'simple';

/**
 * Splits a report's text or a question into plain words for PostgreSQL's stemmers. Case, Latin accents and British spelling make no
 * difference, whatever the database's locale. PostgreSQL's own parser would take "FGM/C" for a file name.
 */
export function searchWords(text: string): string[] {
  const plain = text
    .toLowerCase()
    .normalize('NFKD')
    .replace(/(?<=\p{Script=Latin})\p{M}+/gu, '')
    .normalize('NFC')
    .replaceAll('đ', 'd')
    .replace(/\bre[-‐](?=\p{L})/gu, 're')
    .replace(/(?<=[a-z]{3})our(?=(s|ed|ing|ers?|able)?\b)/g, 'or')
    .replace(/(?<=[a-z]{3})is(?=(e[ds]?|ing|ations?)\b)/g, 'iz');
  return plain.match(/[\p{L}\p{M}\p{N}]{1,60}/gu) ?? [];
}

/** The parameters of the BM25 ranking function, which the word index and the final ranking share. */
export const BM25 = {
  saturation: 1.2,
  lengthEffect: 0.5,
  /** The number of different stems in a typical passage. */
  typicalLength: 45,
  /** A word in the heading counts like this many occurrences in the text. */
  headingWeight: 1,
} as const;
