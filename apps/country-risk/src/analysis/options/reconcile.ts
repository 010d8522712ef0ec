import { UNDER_18 } from '@safeguard/contracts';
import { factsAsRead } from '../../review/persons.js';
import { optionOf } from './step.js';
import type { HelpfulAnswers, Step, ResolutionOption } from './step.js';
import { exampleOf } from './hypothetical-case.js';
import type { ReviewedCase } from './hypothetical-case.js';

function intersect(one: HelpfulAnswers, other: HelpfulAnswers): HelpfulAnswers | null {
  if (one === 'any') return other;
  if (other === 'any') return one;
  if ('atMost' in one || 'atMost' in other) return 'atMost' in one && 'atMost' in other ? (one.atMost < other.atMost ? one : other) : null;
  const values = one.values.filter((value) => other.values.includes(value));
  return values.length === 0 ? null : { values };
}

/** Contradictory facts are rejected at entry (docs/concepts/risk-review.md), so no step may lead to such a pair. */
export function areContradictory(facts: Readonly<Record<string, unknown>>): boolean {
  const { isChild, childSituation, ageBand, ageInDoubt, pregnancy } = facts;
  const known = (value: unknown): boolean => value !== undefined && value !== 'unknown';
  const inYears = UNDER_18.some((band) => band === ageBand);
  if (isChild === 'no' && ((known(childSituation) && childSituation !== 'not-a-child') || inYears || ageInDoubt === 'yes')) return true;
  if (childSituation === 'not-a-child' && (isChild === 'yes' || inYears)) return true;
  return ageBand === '0-11' && known(pregnancy) && pregnancy !== 'no';
}

/**
 * Merges an option's steps so that each fact has one step. Returns null if the option needs one fact to have two values, or needs
 * contradictory facts.
 */
export function reconcile({ review, rulebook, today }: ReviewedCase, option: ResolutionOption): ResolutionOption | null {
  const facts: Record<string, unknown> = { ...(factsAsRead(review, rulebook, today) as Record<string, unknown>) };
  const aboutFacts = new Map<string, Step & { kind: 'establish' | 'await' }>();
  for (const step of option) {
    if (step.kind !== 'establish' && step.kind !== 'await') continue;
    const other = aboutFacts.get(step.fact);
    const helpful = other === undefined ? step.helpful : intersect(step.helpful, other.helpful);
    if (helpful === null) return null;
    aboutFacts.set(step.fact, { ...step, helpful });
    facts[step.fact] = exampleOf(helpful);
  }
  if (areContradictory(facts)) return null;
  return optionOf([...option.filter(({ kind }) => kind !== 'establish' && kind !== 'await'), ...aboutFacts.values()]);
}
