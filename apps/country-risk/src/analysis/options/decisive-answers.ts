import { FACTS, OVERALL_LEVELS } from '@safeguard/contracts';
import type { EvidenceKind, FactDeclaration, FactName, OverallLevel, SafeguardEffect } from '@safeguard/contracts';
import { factsAsRead } from '../../review/persons.js';
import { evaluateReview } from '../../review/evaluate-review.js';
import type { Review } from '../../review/evaluate-review.js';
import type { PausableWork } from './pausable-work.js';
import { areContradictory } from './reconcile.js';
import type { ReviewedCase } from './hypothetical-case.js';
import { isClosed, simulateSteps } from './hypothetical-case.js';
import { environmentOf } from '../../rulebook/compile-rulebook.js';
import type { Step } from './step.js';

/** What answering one unknown fact could change, with no other changes. */
export interface DecisiveAnswer {
  readonly fact: FactName;
  /** The evidence without which a reassuring answer does not count. */
  readonly evidence: EvidenceKind | null;
  /** Safeguards that some value of this fact, backed by `evidence`, would close without any other change. */
  readonly couldClose: readonly string[];
  /** Safeguards that some value of this fact would make adverse. Such a value ends the plan, so it is best known early. */
  readonly couldMakeAdverse: readonly string[];
  /** The overall levels, other than the current level, that this fact's answers could lead to. */
  readonly couldLeadTo: readonly OverallLevel[];
}

const WEIGHT: Readonly<Record<SafeguardEffect, number>> = { 'absolute-bar': 8, blocks: 4, 'senior-review': 2, advisory: 1 };

/** Returns the facts that any rule reads. */
function factsRead({ rulebook }: ReviewedCase): FactName[] {
  const conditions = [
    ...rulebook.safeguards.flatMap(({ applies, met }) => [applies, met]),
    ...rulebook.factors.map((one) => one.condition),
  ];
  const names = conditions.flatMap(({ atoms }) => atoms.flatMap(({ kind, subject }) => (kind === 'fact' ? [subject as FactName] : [])));
  return [...new Set(names)].sort();
}

/** Returns the distinct answers to try for a fact. Facts that the person need not disclose have none. */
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
    review.safeguards.flatMap(({ code, standing: outstanding, residual }) =>
      (outstanding ?? residual?.standingUnasked) === 'adverse' ? [code] : [],
    ),
  );

/**
 * Returns the unknown facts that could each change the outcome, most influential first. Legal bars weigh most, then blocking safeguards,
 * then levels. Each value is tried separately, so combined effects appear only in the options.
 */
export function* decisiveAnswers(of: ReviewedCase): PausableWork<readonly DecisiveAnswer[]> {
  const { review, destination, rulebook, today } = of;
  const facts = factsAsRead(review, rulebook, today) as Record<string, unknown>;
  const { gates } = environmentOf(rulebook.content);
  const now = simulateSteps(of, []);
  const outstanding = rulebook.safeguards.filter((safeguard) => !isClosed(safeguard, now));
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
      const supposed = simulateSteps(of, kind === undefined ? [step] : [step, { kind: 'obtain', evidence: kind }]);
      for (const safeguard of outstanding) if (isClosed(safeguard, supposed)) couldClose.add(safeguard.code);
      const level = supposed.reading.level('r.overall') as OverallLevel;
      if (level !== before.levels.overall) couldLeadTo.add(level);
      // An adverse answer needs no evidence.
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
