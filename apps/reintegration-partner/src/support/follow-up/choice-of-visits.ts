/**
 * The stored statements on consent to visits (CN-05). Each field holds either the newest value or all values, so the order of messages does
 * not matter.
 */
export interface VisitConsentHistory {
  /** The revision of the newest facts. */
  readonly revision: number;
  /** The newest revision that records consent or refusal, or 0 if none does. */
  readonly choiceRevision: number;
  readonly choiceDeclined: boolean;
  /** When intake recorded that revision, or null if that is unknown. */
  readonly choiceAt: Date | null;
  /** When the person last told a partner to stop the visits. */
  readonly stoppedAt: Date | null;
  /** The departure time of the current journey. */
  readonly departedAt: Date;
  /** All departures, including superseded and cancelled ones. A diversion appears with the original departure time and a later revision. */
  readonly departures: readonly { readonly departedAt: string; readonly revision: number }[];
}

/**
 * `declined`: the person left with a refusal that the case still shows. `ended`: any other refusal, of which monitors are alerted (AL-44).
 */
export type ChoiceOfVisits = 'visited' | 'declined' | 'ended';

/**
 * Decides whether the person is visited. A refusal counts until later consent. The exception is a refusal removed from the facts before the
 * departure, because it may have been another person's.
 */
export function choiceOfVisits(history: VisitConsentHistory): ChoiceOfVisits {
  const { revision, choiceRevision, choiceDeclined, choiceAt, stoppedAt, departedAt, departures } = history;
  // A refusal given to a partner has no revision. Consent with the same timestamp wins, as it does in intake.
  if (stoppedAt !== null && (choiceDeclined || choiceAt === null || choiceAt < stoppedAt)) return 'ended';
  if (!choiceDeclined) return 'visited';
  const ofJourney = departures.filter((each) => Date.parse(each.departedAt) === departedAt.getTime());
  const leftWith = Math.min(...ofJourney.map((each) => each.revision));
  // Compares times too, because a departure may be recorded long after it happened.
  if (choiceRevision > leftWith || (choiceAt !== null && choiceAt > departedAt)) return 'ended';
  if (choiceRevision === revision) return 'declined';
  return choiceRevision === leftWith ? 'ended' : 'visited';
}
