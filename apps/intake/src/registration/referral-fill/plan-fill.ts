import { isDeepStrictEqual } from 'node:util';
import type { EvidenceRecord, FactName, Facts, FactValue } from '@safeguard/contracts';
import { evidenceKindFor } from '../../person/facts/risk-indicators.js';
import type { StoredEvidence } from '../evidence/evidence-on-file.js';
import { includesItem, itemsOf, warns } from './filled.js';
import type { FilledContent } from './filled.js';

/**
 * A fact that a referral offers. `withheld` means that the person does not, or no longer, consent to sharing it with a return. A value that
 * was filled earlier is kept.
 */
export interface OfferedFact {
  readonly name: FactName;
  readonly value: FactValue;
  readonly withheld: boolean;
}

export interface OfferedEvidence {
  readonly record: EvidenceRecord;
  readonly withheld: boolean;
}

/** The facts and evidence that the linked referrals currently offer. A fact appears more than once if several referrals are linked. */
export interface Offer {
  readonly facts: readonly OfferedFact[];
  readonly evidence: readonly OfferedEvidence[];
}

export interface ReturnToFill {
  readonly facts: Facts;
  readonly evidence: readonly StoredEvidence[];
  readonly filled: FilledContent;
  /** For each risk indicator that the offer contradicts, the day on which a user last stated it. */
  readonly warnedOn: Readonly<Partial<Record<FactName, string>>>;
}

/** The planned outcome for one fact. A missing `value` means unknown. */
export interface FactOutcome {
  readonly name: FactName;
  readonly value?: FactValue | undefined;
  /** The part of `value` that comes from the referral. */
  readonly filled?: FactValue | undefined;
  readonly conflict?: 'referral-wins' | 'return-stands' | 'withheld';
}

export interface FillPlan {
  readonly facts: readonly FactOutcome[];
  readonly add: readonly EvidenceRecord[];
  readonly retract: readonly string[];
  /** The ids of previously filled evidence that stays on file. */
  readonly keep: readonly string[];
}

const contentOf = ({ kind, outcome, basis, issuerRole, validFrom, validUntil }: EvidenceRecord): string =>
  JSON.stringify([kind, outcome, basis, issuerRole, validFrom, validUntil]);

function planEvidence({ evidence, filled }: ReturnToFill, offered: readonly OfferedEvidence[]): Omit<FillPlan, 'facts'> {
  const own = evidence.filter(({ evidenceId }) => filled.evidenceIds.includes(evidenceId));
  const shared = new Map(offered.flatMap(({ record, withheld }) => (withheld ? [] : [[contentOf(record), record] as const])));
  const stays = (record: EvidenceRecord): boolean => offered.some((each) => contentOf(each.record) === contentOf(record));
  return {
    add: [...shared.values()].filter((record) => !own.some((each) => contentOf(each) === contentOf(record))),
    retract: own.filter((record) => !stays(record)).map(({ evidenceId }) => evidenceId),
    keep: own.filter(stays).map(({ evidenceId }) => evidenceId),
  };
}

function planList(name: FactName, { facts, filled }: ReturnToFill, offers: readonly OfferedFact[]): FactOutcome {
  const earlier = itemsOf(filled.facts[name]);
  const stated = itemsOf(facts[name]).filter((item) => !includesItem(earlier, item));
  const offered = offers.flatMap(({ value, withheld }) => itemsOf(value).filter((item) => !withheld || includesItem(earlier, item)));
  const added = offered.filter((item, index) => !includesItem([...stated, ...offered.slice(0, index)], item));
  if (earlier.length + added.length === 0) return { name, value: facts[name] };
  const all = [...stated, ...added];
  const isUnchanged = all.length === itemsOf(facts[name]).length && all.every((item) => includesItem(itemsOf(facts[name]), item));
  const orUnknown = (items: readonly unknown[]): FactValue | undefined => (items.length === 0 ? undefined : (items as FactValue));
  return { name, value: isUnchanged ? facts[name] : orUnknown(all), filled: orUnknown(added) };
}

function planValue(name: FactName, file: ReturnToFill, offers: readonly OfferedFact[], added: readonly EvidenceRecord[]): FactOutcome {
  const current = file.facts[name];
  const isOwn = current !== undefined && current === file.filled.facts[name];
  const riskOffers = offers.filter(({ value }) => warns(name, value));
  const shared = riskOffers.find(({ withheld }) => !withheld);
  if (shared !== undefined) {
    const overrules = current !== undefined && !isOwn && current !== shared.value;
    return { name, value: shared.value, filled: shared.value, ...(overrules && { conflict: 'referral-wins' }) };
  }
  if (riskOffers.length > 0) {
    if (isOwn) return warns(name, current) ? { name, value: current, filled: current } : { name };
    return { name, value: current, ...(current !== undefined && !warns(name, current) && { conflict: 'withheld' }) };
  }
  const value = offers.find((offer) => !offer.withheld || (isOwn && offer.value === current))?.value;
  if (value === undefined) return isOwn ? { name } : { name, value: current };
  // Evidence resolves a risk indicator if it is dated on or after the day of the report. This rule is the same for every author.
  const isAnswered = added.some(
    ({ kind, outcome, validFrom }) =>
      kind === evidenceKindFor(name) && outcome === 'favourable' && validFrom >= (file.warnedOn[name] ?? '9999'),
  );
  return warns(name, current) && !isOwn && !isAnswered
    ? { name, value: current, conflict: 'return-stands' }
    : { name, value, filled: value };
}

/**
 * Returns the return's own identification decisions that a newly opened identification supersedes. They must not count as the record of
 * that identification (SG-17).
 */
function supersededDecisions({ evidence, filled }: ReturnToFill, facts: readonly FactOutcome[]): string[] {
  const name = 'identificationStatus';
  const opens = warns(name, facts.find((fact) => fact.name === name)?.filled) && !warns(name, filled.facts[name]);
  if (!opens) return [];
  const decisions = evidence.filter(({ kind, outcome }) => kind === 'EV-07' && outcome === 'favourable');
  return decisions.map(({ evidenceId }) => evidenceId).filter((evidenceId) => !filled.evidenceIds.includes(evidenceId));
}

/** Applies the conflict rules of docs/concepts/referral-link.md to what the referrals offer. */
export function planFill(file: ReturnToFill, offer: Offer): FillPlan {
  const evidence = planEvidence(file, offer.evidence);
  const names = new Set([...offer.facts.map(({ name }) => name), ...(Object.keys(file.filled.facts) as FactName[])]);
  const facts = [...names].map((name) => {
    const offers = offer.facts.filter((fact) => fact.name === name);
    const isList = Array.isArray(offers[0]?.value ?? file.filled.facts[name]);
    return isList ? planList(name, file, offers) : planValue(name, file, offers, evidence.add);
  });
  return { ...evidence, facts, retract: [...evidence.retract, ...supersededDecisions(file, facts)] };
}

export const changedFacts = ({ facts }: FillPlan, before: Facts): FactOutcome[] =>
  facts.filter(({ name, value }) => !isDeepStrictEqual(value, before[name]));

/**
 * Resolves a contradiction between these facts by making the return's reassuring values unknown. If the return has none, the referral's
 * reassuring values are left out. Returns undefined if only risk indicators are involved.
 */
export function withoutContradiction(plan: FillPlan, names: readonly FactName[], before: Facts): FillPlan | undefined {
  const outcomeOf = (name: FactName): FactOutcome => plan.facts.find((fact) => fact.name === name) ?? { name, value: before[name] };
  const reassuring = names.map(outcomeOf).filter(({ name, value }) => typeof value === 'string' && !warns(name, value));
  const stated = reassuring.filter(({ filled }) => filled === undefined);
  const replaced: FactOutcome[] =
    stated.length > 0
      ? stated.map(({ name }) => ({ name, conflict: 'referral-wins' }))
      : reassuring.map(({ name }) => ({ name, value: warns(name, before[name]) ? before[name] : undefined, conflict: 'return-stands' }));
  if (replaced.length === 0) return undefined;
  return { ...plan, facts: [...plan.facts.filter(({ name }) => !replaced.some((each) => each.name === name)), ...replaced] };
}
