import { addDays } from '@safeguard/contracts';
import type { ReviewedSafeguard } from '@safeguard/contracts';
import type { DestinationReading } from '../country/profile.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import { evidenceOf } from './case-readings.js';
import { matchesScheme, verdictKey } from './case-signature.js';
import type { CaseSignature } from './case-signature.js';
import type { ReviewContext, Verdict } from './made-review.js';
import type { OutdatedCase } from './outdated-case.js';
import { renewedOn } from './validity.js';

/** The cases of one batch that share a review. */
export interface SharedReview {
  readonly key: string;
  readonly cases: readonly CaseInContext[];
}
/** A case with its review context. */
export interface CaseInContext {
  readonly one: OutdatedCase;
  readonly judgement: ReviewContext;
}
export interface PartitionedCases {
  readonly shared: readonly SharedReview[];
  /** Cases that are reviewed individually, because they are due or their reading has changed since their signature was computed. */
  readonly alone: readonly CaseInContext[];
}

/** Splits a batch into groups that can share a review and cases that need an individual review. */
export function partitionOutdated(outdated: readonly OutdatedCase[], contextOf: (one: OutdatedCase) => ReviewContext): PartitionedCases {
  const groups = new Map<string, { key: string; cases: CaseInContext[] }>();
  const alone: CaseInContext[] = [];
  for (const one of outdated) {
    const context = contextOf(one);
    const key = keyOf(one, context);
    const group = key === null ? undefined : groups.get(key);
    if (key === null) alone.push({ one, judgement: context });
    else if (group === undefined) groups.set(key, { key, cases: [{ one, judgement: context }] });
    else group.cases.push({ one, judgement: context });
  }
  return { shared: [...groups.values()], alone };
}

function keyOf({ dueOn, signature }: OutdatedCase, { today, rulebook, destination }: ReviewContext): string | null {
  // A due review is repeated individually, so that intake gets its exact end date.
  if (dueOn <= today || (signature.signatureEnds !== null && signature.signatureEnds <= today)) return null;
  return matchesScheme(signature, rulebook) ? verdictKey(signature, destination, rulebook, today) : null;
}

/**
 * Strips a shared verdict of its trace, leaving what is stored and published.
 * @param once Interns a safeguard's result. There are few distinct results, so verdicts can share them.
 */
export function withoutTrace(
  verdict: Verdict,
  once: (safeguard: ReviewedSafeguard) => ReviewedSafeguard = (safeguard) => safeguard,
): Verdict {
  const { review } = verdict;
  return {
    ...verdict,
    review: { ...review, safeguards: review.safeguards.map(once), trace: { factors: [], safeguards: [], evidence: [] } },
  };
}

/** Returns whether intake must be notified, because the outcome has changed or the end date last published to intake is near. */
export function isAnnounced(one: OutdatedCase, { outcomeDigest }: Verdict, today: string): boolean {
  return one.outcomeDigest !== outcomeDigest || one.dueOn <= today;
}

type ReadBy = Pick<ReviewContext, 'destination' | 'rulebook' | 'today'>;
interface End {
  readonly endsOn: string;
  readonly dueOn: string;
}
const earlier = (a: string, b: string): string => (a < b ? a : b);

/** Caps a review at the end date last published to intake, because a review with an unchanged outcome is not published. */
export function capAtPublishedEnd(published: End, made: End): End {
  return { endsOn: earlier(published.endsOn, made.endsOn), dueOn: earlier(published.dueOn, made.dueOn) };
}

/**
 * Returns when a shared review ends for a case: when the case's first record expires, whether or not the review relied on that record. The
 * case is reviewed individually the day before to find the exact end date, so an unused record never blocks a return.
 */
export function endOfShared({ signatureEnds }: Pick<CaseSignature, 'signatureEnds'>, { destination, rulebook, today }: ReadBy): End {
  const { validDays } = rulebook.content.reading.review;
  const atLatest = addDays(today, validDays);
  const endsOn = destination.changesOn === null ? atLatest : earlier(destination.changesOn, atLatest);
  const ofFile = [signatureEnds ?? endsOn, ...endsOfNotes(destination, rulebook, today)].reduce(earlier);
  if (ofFile < endsOn) return { endsOn: ofFile, dueOn: addDays(ofFile, -1) };
  return { endsOn, dueOn: renewedOn(endsOn, validDays, today) };
}

function endsOfNotes(destination: DestinationReading, rulebook: Rulebook, today: string): string[] {
  if (destination.notes.length === 0) return [];
  const file = evidenceOf({ facts: {}, evidence: [], travelWindow: null, persons: [] }, destination, rulebook, today);
  return destination.notes.map((note) => file.lastDayOf(note)).flatMap((last) => (last === null || last < today ? [] : [addDays(last, 1)]));
}
