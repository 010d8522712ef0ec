/** What is kept of her words on visits (CN-05): each the newest or all of its kind, so the same in whatever order they were heard. */
export interface WordsOnVisits {
  /** Of the newest facts. */
  readonly revision: number;
  /** The newest revision that says yes or no; 0: none does. */
  readonly choiceRevision: number;
  readonly choiceDeclined: boolean;
  /** When intake recorded that one; null: not known. */
  readonly choiceAt: Date | null;
  /** When she last told a partner to stop. */
  readonly stoppedAt: Date | null;
  /** Of the journey that stands. */
  readonly departedAt: Date;
  /** Also those that were overtaken or called off. A diversion repeats the hour of its departure, with a later revision. */
  readonly departures: readonly { readonly departedAt: string; readonly revision: number }[];
}

/** `declined`: she left with that no, and the file shows it. `ended`: any other no, of which monitors are told (AL-44). */
export type ChoiceOfVisits = 'visited' | 'declined' | 'ended';

/** A no stands until a later yes, unless it left the facts before she left: it may have been another person's. */
export function choiceOfVisits(words: WordsOnVisits): ChoiceOfVisits {
  const { revision, choiceRevision, choiceDeclined, choiceAt, stoppedAt, departedAt, departures } = words;
  // Her word to a partner has no revision. A yes of the same moment counts, as it does in intake.
  if (stoppedAt !== null && (choiceDeclined || choiceAt === null || choiceAt < stoppedAt)) return 'ended';
  if (!choiceDeclined) return 'visited';
  const ofJourney = departures.filter((each) => Date.parse(each.departedAt) === departedAt.getTime());
  const leftWith = Math.min(...ofJourney.map((each) => each.revision));
  // By the hour too: a departure may be put on record long after it happened.
  if (choiceRevision > leftWith || (choiceAt !== null && choiceAt > departedAt)) return 'ended';
  if (choiceRevision === revision) return 'declined';
  return choiceRevision === leftWith ? 'ended' : 'visited';
}
