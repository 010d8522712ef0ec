import { addDays } from '@safeguard/contracts';
import type { ReviewedSafeguard } from '@safeguard/contracts';
import type { DestinationReading } from '../country/profile.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import { evidenceOf } from './case-readings.js';
import { isSignedFor, verdictKey } from './case-signature.js';
import type { CaseSignature } from './case-signature.js';
import type { Judgement, Verdict } from './made-review.js';
import type { Outdated } from './outdated.js';
import { renewedOn } from './validity.js';

/** Cases of one batch that one review speaks for. */
export interface SharedReview {
  readonly key: string;
  readonly cases: readonly Judged[];
}
/** A case with what it is judged by. */
export interface Judged {
  readonly one: Outdated;
  readonly judgement: Judgement;
}
export interface Sorted {
  readonly shared: readonly SharedReview[];
  /** Reviewed by themselves: what has ended, and files that read differently today than when they were signed. */
  readonly alone: readonly Judged[];
}

/** Sorts a batch by how much of it has to be judged. */
export function sortOutdated(outdated: readonly Outdated[], judgementOf: (one: Outdated) => Judgement): Sorted {
  const groups = new Map<string, { key: string; cases: Judged[] }>();
  const alone: Judged[] = [];
  for (const one of outdated) {
    const judgement = judgementOf(one);
    const key = keyOf(one, judgement);
    const group = key === null ? undefined : groups.get(key);
    if (key === null) alone.push({ one, judgement });
    else if (group === undefined) groups.set(key, { key, cases: [{ one, judgement }] });
    else group.cases.push({ one, judgement });
  }
  return { shared: [...groups.values()], alone };
}

function keyOf({ dueOn, signature }: Outdated, { today, rulebook, destination }: Judgement): string | null {
  // What has ended is made again by itself, so that intake is told an end that is exact.
  if (dueOn <= today || (signature.signatureEnds !== null && signature.signatureEnds <= today)) return null;
  return isSignedFor(signature, rulebook) ? verdictKey(signature, destination, rulebook, today) : null;
}

/**
 * A shared verdict without its trace: what is written and sent of it.
 * @param once what verdicts say of a safeguard is one of a few things, which may be kept once for all of them
 */
export function keep(verdict: Verdict, once: (safeguard: ReviewedSafeguard) => ReviewedSafeguard = (safeguard) => safeguard): Verdict {
  const { review } = verdict;
  return {
    ...verdict,
    review: { ...review, safeguards: review.safeguards.map(once), trace: { factors: [], safeguards: [], evidence: [] } },
  };
}

/** Whether intake is told: the outcome is another than the one it knows, or the end that it knows has come near. */
export function isAnnounced(one: Outdated, { outcomeDigest }: Verdict, today: string): boolean {
  return one.outcomeDigest !== outcomeDigest || one.dueOn <= today;
}

type ReadBy = Pick<Judgement, 'destination' | 'rulebook' | 'today'>;
interface End {
  readonly endsOn: string;
  readonly dueOn: string;
}
const earlier = (a: string, b: string): string => (a < b ? a : b);

/** Nobody is told of a review that comes out the same, so it is relied on no longer than intake was told. */
export function noLaterThanTold(told: End, made: End): End {
  return { endsOn: earlier(told.endsOn, made.endsOn), dueOn: earlier(told.dueOn, made.dueOn) };
}

/**
 * When a shared review ends for a case: with the first thing on its file that ends, relied on or not. It is made again by itself the day
 * before, which finds the exact end in time: nobody is held up by the end of what nothing relied on.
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
