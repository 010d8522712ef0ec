import type { Phrase, Thesaurus } from './thesaurus.js';

/** The stems of each word, the English one first. A stop word has none. */
export type Stems = ReadonlyMap<string, readonly string[]>;

/** A word or phrase to find: its stems, each with its distance from the first. */
export interface Term {
  readonly parts: readonly { readonly stem: string; readonly offset: number }[];
  readonly isSynonym: boolean;
}

/** One thing that a question or topic asks about, with the terms that express it. */
export interface Concept {
  readonly terms: readonly Term[];
  readonly weight: number;
  /** A result must match at least one concept that is asked for. The others only affect the order. */
  readonly isAsked: boolean;
  /** The question's word or phrase that it stands for. A topic's concept has none. */
  readonly words: Phrase;
}

/** The words of a question's phrase, such as "safe house", count for less on their own. */
const WEIGHT_WITHIN_PHRASE = 0.3;
/** Beside a question, all words of a topic together count about like this many of its words. */
const TOPIC_WEIGHT = 1;
/** A topic's first phrases name it, and count double. */
const LEADING_PHRASES = 2;

/** Finds the concepts in questions and topics. */
export class ConceptFinder {
  constructor(
    private readonly thesaurus: Thesaurus,
    private readonly stems: Stems,
  ) {}

  ofQuestion(words: Phrase): Concept[] {
    const keys = words.map((word) => this.keyOf(word));
    const isInPhrase = words.map(() => false);
    const concepts: Concept[] = [];
    for (const { triggers, terms } of this.thesaurus.groups)
      for (const trigger of triggers.filter(({ length }) => length > 1)) {
        const at = keys.findIndex((_, index) => trigger.every((word, offset) => keys[index + offset] === this.keyOf(word)));
        if (at === -1) continue;
        isInPhrase.fill(true, at, at + trigger.length);
        concepts.push(
          this.concept(
            this.termOf(trigger, false).filter(({ parts }) => parts.length > 1),
            terms,
            1,
            words.slice(at, at + trigger.length),
          ),
        );
      }
    for (const [index, word] of words.entries()) {
      if (this.thesaurus.ignored.has(word) || keys.indexOf(keys[index] ?? '') < index) continue;
      const own = (this.stems.get(word) ?? []).map((stem) => ({ parts: [{ stem, offset: 0 }], isSynonym: false }));
      if (own.length === 0) continue;
      concepts.push(
        isInPhrase[index] === true
          ? this.concept(own, [], WEIGHT_WITHIN_PHRASE, [word])
          : this.concept(own, this.synonymsOf([word]), 1, [word]),
      );
    }
    return concepts;
  }

  ofTopic(phrases: readonly Phrase[], isAsked: boolean): Concept[] {
    const weight = isAsked ? 1 : TOPIC_WEIGHT / phrases.length;
    return phrases.map((phrase, index) => ({
      ...this.concept(this.termOf(phrase, false), this.synonymsOf(phrase), index < LEADING_PHRASES ? weight * 2 : weight),
      isAsked,
    }));
  }

  private keyOf(word: string): string {
    return this.stems.get(word)?.[0] ?? word;
  }

  private synonymsOf(phrase: Phrase): Phrase[] {
    const isSame = (other: Phrase): boolean =>
      other.length === phrase.length && other.every((word, index) => this.keyOf(word) === this.keyOf(phrase[index] ?? ''));
    return this.thesaurus.groups.flatMap(({ triggers, terms }) => (triggers.some(isSame) ? terms : []));
  }

  /** Returns no term for a phrase of stop words. */
  private termOf(phrase: Phrase, isSynonym: boolean): Term[] {
    const parts = phrase.flatMap((word, offset) => (this.stems.get(word) ?? []).slice(0, 1).map((stem) => ({ stem, offset })));
    const [first] = parts;
    return first === undefined ? [] : [{ parts: parts.map(({ stem, offset }) => ({ stem, offset: offset - first.offset })), isSynonym }];
  }

  private concept(own: readonly Term[], synonyms: readonly Phrase[], weight: number, words: Phrase = []): Concept {
    const all = [...synonyms.flatMap((phrase) => this.termOf(phrase, true)), ...own];
    return { terms: [...new Map(all.map((term) => [JSON.stringify(term.parts), term])).values()], weight, isAsked: true, words };
  }
}

export const stemsIn = (concepts: readonly Concept[]): string[] => [
  ...new Set(concepts.flatMap(({ terms }) => terms.flatMap(({ parts }) => parts.map(({ stem }) => stem)))),
];
