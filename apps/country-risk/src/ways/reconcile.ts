import { UNDER_18 } from '@safeguard/contracts';
import { factsAsRead } from '../review/persons.js';
import { wayOf } from './step.js';
import type { Helpful, Step, Way } from './step.js';
import { exampleOf } from './supposed-case.js';
import type { ReviewedCase } from './supposed-case.js';

function both(one: Helpful, other: Helpful): Helpful | null {
  if (one === 'any') return other;
  if (other === 'any') return one;
  if ('atMost' in one || 'atMost' in other) return 'atMost' in one && 'atMost' in other ? (one.atMost < other.atMost ? one : other) : null;
  const values = one.values.filter((value) => other.values.includes(value));
  return values.length === 0 ? null : { values };
}

/** Facts that contradict each other are refused at entry (docs/concepts/risk-review.md): a step towards such a pair would be a lie. */
export function areContradictory(facts: Readonly<Record<string, unknown>>): boolean {
  const { isChild, childSituation, ageBand, ageInDoubt, pregnancy } = facts;
  const known = (value: unknown): boolean => value !== undefined && value !== 'unknown';
  const inYears = UNDER_18.some((band) => band === ageBand);
  if (isChild === 'no' && ((known(childSituation) && childSituation !== 'not-a-child') || inYears || ageInDoubt === 'yes')) return true;
  if (childSituation === 'not-a-child' && (isChild === 'yes' || inYears)) return true;
  return ageBand === '0-11' && known(pregnancy) && pregnancy !== 'no';
}

/** The way with one step for each fact. null: it asks for one fact to be two things, or for facts that contradict each other. */
export function reconciled({ review }: ReviewedCase, way: Way): Way | null {
  const facts: Record<string, unknown> = { ...(factsAsRead(review) as Record<string, unknown>) };
  const aboutFacts = new Map<string, Step & { kind: 'establish' | 'await' }>();
  for (const step of way) {
    if (step.kind !== 'establish' && step.kind !== 'await') continue;
    const other = aboutFacts.get(step.fact);
    const helpful = other === undefined ? step.helpful : both(step.helpful, other.helpful);
    if (helpful === null) return null;
    aboutFacts.set(step.fact, { ...step, helpful });
    facts[step.fact] = exampleOf(helpful);
  }
  if (areContradictory(facts)) return null;
  return wayOf([...way.filter(({ kind }) => kind !== 'establish' && kind !== 'await'), ...aboutFacts.values()]);
}
