import type { DestinationReading } from '../country/profile.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import { evaluateReview } from './evaluate-review.js';
import type { Review } from './evaluate-review.js';
import { outcomeDigest, traceDigest } from './outcome-digest.js';
import type { ReviewCase } from './review-case.js';

export interface Replayed {
  readonly review: Review;
  readonly reviewCase: ReviewCase;
  readonly destination: DestinationReading;
  readonly outcomeDigest: string;
  readonly traceDigest: string;
}

/** Repeats a review from its stored input. The same input, profile version, rulebook and day give the same bytes. */
export function replayReview(input: string, destination: DestinationReading, rulebook: Rulebook, today: string): Replayed {
  const reviewCase = JSON.parse(input) as ReviewCase;
  const review = evaluateReview(reviewCase, destination, rulebook, today);
  const outcome = outcomeDigest(review);
  return { review, reviewCase, destination, outcomeDigest: outcome, traceDigest: traceDigest(review, outcome) };
}
