import { FACTS, OVERALL_LEVELS } from '@safeguard/contracts';
import type { EvidenceKind, FactDeclaration, FactName, OverallLevel, SafeguardEffect } from '@safeguard/contracts';
import { factsAsRead } from '../review/persons.js';
import { evaluateReview } from '../review/evaluate-review.js';
import type { Review } from '../review/evaluate-review.js';
import type { InParts } from './in-parts.js';
import { areContradictory } from './reconcile.js';
import type { ReviewedCase } from './supposed-case.js';
import { isClosed, suppose } from './supposed-case.js';
import { environmentOf } from '../rulebook/compile-rulebook.js';
import type { Step } from './step.js';

/** What asking for one unknown fact could change by itself. */
export interface DecisiveAnswer {
  readonly fact: FactName;
  /** The paper without which a reassuring answer counts for nothing. */
  readonly evidence: EvidenceKind | null;
  /** Safeguards that one of its answers, with that paper, closes without anything else. */
  readonly couldClose: readonly string[];
  /** Safeguards whose standing one of its answers makes adverse: the answer that ends the plan, so best known early. */
  readonly couldMakeAdverse: readonly string[];
  /** Overall levels that its answers lead to, other than the present one. */
  readonly couldLeadTo: readonly OverallLevel[];
}

const WEIGHT: Readonly<Record<SafeguardEffect, number>> = { 'absolute-bar': 8, blocks: 4, 'senior-review': 2, advisory: 1 };

/** Facts that some rule reads. */
function factsRead({ rulebook }: ReviewedCase): FactName[] {
  const conditions = [
    ...rulebook.safeguards.flatMap(({ applies, met }) => [applies, met]),
    ...rulebook.factors.map((one) => one.condition),
  ];
  const names = conditions.flatMap(({ atoms }) => atoms.flatMap(({ kind, subject }) => (kind === 'fact' ? [subject as FactName] : [])));
  return [...new Set(names)].sort();
}

/** Answers worth telling apart; what nobody is asked to disclose has none. */
function answersOf(fact: FactName): readonly (string | number)[] {
  const declared: FactDeclaration = FACTS[fact];
  switch (declared.kind) {
    case 'tri':
      return ['yes', 'no'];
    case 'enum':
      return declared.values;
    case 'integer':
      return [0, 150];
    case 'region':
    case 'country':
      return ['ZZ-ZZ'];
    default:
      return [];
  }
}

const adverse = (review: Review): Set<string> =>
  new Set(
    review.safeguards.flatMap(({ code, standing, residual }) => ((standing ?? residual?.standingUnasked) === 'adverse' ? [code] : [])),
  );

/**
 * The unknown facts that could change the outcome by themselves, those that could change most first: bars before what blocks, then levels.
 * Each answer is tried alone; what only two answers together change is not seen here, but in the ways.
 */
export function* decisiveAnswers(of: ReviewedCase): InParts<readonly DecisiveAnswer[]> {
  const { review, destination, rulebook, today } = of;
  const facts = factsAsRead(review) as Record<string, unknown>;
  const { gates } = environmentOf(rulebook.content);
  const now = suppose(of, []);
  const standing = rulebook.safeguards.filter((safeguard) => !isClosed(safeguard, now));
  const before = evaluateReview(review, destination, rulebook, today);
  const adverseBefore = adverse(before);
  const effects = new Map(rulebook.safeguards.map(({ code, effect }) => [code, effect]));
  const weightOf = (codes: readonly string[]): number => codes.reduce((sum, code) => sum + WEIGHT[effects.get(code) ?? 'advisory'], 0);
  const found: { readonly answer: DecisiveAnswer; readonly weight: number }[] = [];
  for (const fact of factsRead(of)) {
    if (facts[fact] !== undefined && facts[fact] !== 'unknown') continue;
    const kind = gates[fact]?.evidence as EvidenceKind | undefined;
    const couldClose = new Set<string>();
    const couldMakeAdverse = new Set<string>();
    const couldLeadTo = new Set<OverallLevel>();
    for (const value of answersOf(fact)) {
      yield;
      if (areContradictory({ ...facts, [fact]: value })) continue;
      const step: Step = { kind: 'establish', fact, helpful: typeof value === 'number' ? { atMost: value } : { values: [value] } };
      const supposed = suppose(of, kind === undefined ? [step] : [step, { kind: 'obtain', evidence: kind }]);
      for (const safeguard of standing) if (isClosed(safeguard, supposed)) couldClose.add(safeguard.code);
      const level = supposed.reading.level('r.overall') as OverallLevel;
      if (level !== before.levels.overall) couldLeadTo.add(level);
      // A worrying answer needs no paper.
      const answered = evaluateReview({ ...review, facts: { ...facts, [fact]: value }, persons: [] }, destination, rulebook, today);
      for (const code of adverse(answered)) if (!adverseBefore.has(code)) couldMakeAdverse.add(code);
      if (answered.levels.overall !== before.levels.overall) couldLeadTo.add(answered.levels.overall);
    }
    const answer: DecisiveAnswer = {
      fact,
      evidence: kind ?? null,
      couldClose: [...couldClose].sort(),
      couldMakeAdverse: [...couldMakeAdverse].sort(),
      couldLeadTo: OVERALL_LEVELS.filter((level) => couldLeadTo.has(level)),
    };
    const weight = weightOf(answer.couldClose) + weightOf(answer.couldMakeAdverse) + answer.couldLeadTo.length;
    if (weight > 0) found.push({ answer, weight });
  }
  return found.sort((a, b) => b.weight - a.weight || (a.answer.fact < b.answer.fact ? -1 : 1)).map(({ answer }) => answer);
}
