import { isAboutOtherFacts } from '@safeguard/contracts';
import type { SupportStandingQuestion } from '@safeguard/contracts';
import type { SupportCase } from '../support-request/support-case.js';
import { isClosed } from '../support-request/support-case.js';
import { coverageGaps, uncoveredServices } from '../support-request/coverage.js';
import type { ConfirmationRow } from '../support-request/support-case.js';

/**
 * Returns the codes for why these confirmations are no longer valid (G-10); empty if they are. Anything uncertain fails. Causes are another
 * revision, an ended or lapsed confirmation, an uncovered day or place, or an ineligible partner. So is a required service that no partner
 * provides and the person has not declined.
 */
export function freshnessFailures(
  question: Pick<SupportStandingQuestion, 'revision' | 'recordedAt' | 'confirmationIds' | 'declined'>,
  each: SupportCase | undefined,
  at: Date,
  blockersOf: (confirmation: ConfirmationRow) => readonly string[],
): string[] {
  if (each === undefined) return ['no-support-request'];
  if (each.revision !== question.revision) return ['revision-not-current'];
  if (isAboutOtherFacts(each.revisedAt, question)) return ['other-facts'];
  if (isClosed(each.phase)) return ['request-closed'];
  // Compares with the clock, because the worker that ends confirmations may be behind.
  const isPast = (end: string | null): boolean => end !== null && new Date(end) < at;
  const reasons = new Set<string>();
  const valid: ConfirmationRow[] = [];
  for (const id of new Set(question.confirmationIds.map((asked) => asked.toLowerCase()))) {
    const confirmation = each.confirmations.find((live) => live.confirmationId === id);
    if (confirmation === undefined || confirmation.state !== 'standing') reasons.add('confirmation-ended');
    else if (confirmation.inDoubt && each.phase !== 'departed') reasons.add('promise-in-doubt');
    else if (isPast(confirmation.validUntil) || (!confirmation.inDoubt && isPast(confirmation.reaffirmBy)))
      reasons.add('confirmation-lapsed');
    else {
      const against = [...coverageGaps(confirmation, each.need), ...blockersOf(confirmation)];
      for (const reason of against) reasons.add(reason);
      if (against.length === 0) valid.push(confirmation);
    }
  }
  for (const code of uncoveredServices(each.need, valid)) if (question.declined?.includes(code) !== true) reasons.add(code);
  return [...reasons].slice(0, 50);
}
