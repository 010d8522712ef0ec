import { readFileSync } from 'node:fs';
import { COUNTRY_TOPICS } from '@safeguard/contracts';
import type { CountryTopic } from '@safeguard/contracts';
import { parse } from 'yaml';
import { searchWords } from '../search-words.js';

/** One or more search words that belong together. */
export type Phrase = readonly string[];

export interface Thesaurus {
  readonly ignored: ReadonlySet<string>;
  /** A question with one of the triggers also finds the terms. */
  readonly groups: readonly { readonly triggers: readonly Phrase[]; readonly terms: readonly Phrase[] }[];
  readonly topics: ReadonlyMap<CountryTopic, readonly Phrase[]>;
  /** Every word of the groups and topics. */
  readonly words: readonly string[];
}

const FOLDER = new URL('../../../search/', import.meta.url);
const read = (name: string): unknown => parse(readFileSync(new URL(name, FOLDER), 'utf8'));
const phrases = (list: string | undefined): Phrase[] => list?.split(',').map(searchWords) ?? [];

export function loadThesaurus(): Thesaurus {
  const synonyms = read('synonyms.yaml') as { ignored: string; groups: { terms: string; everyday?: string }[] };
  const topicWords = read('topics.yaml') as Record<CountryTopic, string>;
  const groups = synonyms.groups.map(({ terms, everyday }) => ({
    terms: phrases(terms),
    triggers: [...phrases(terms), ...phrases(everyday)],
  }));
  const topics = new Map(COUNTRY_TOPICS.map((topic) => [topic, phrases(topicWords[topic])]));
  const words = new Set([...groups.map(({ triggers }) => triggers), ...topics.values()].flat(2));
  return { ignored: new Set(searchWords(synonyms.ignored)), groups, topics, words: [...words] };
}
