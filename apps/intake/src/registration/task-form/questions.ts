import { FACTS } from '@safeguard/contracts';
import type { CodedPerson, FactDeclaration, FactName } from '@safeguard/contracts';
import { factsOf } from '../../person/rules/task-rules.js';
import type { Condition, PartRule, QuestionRule } from '../../person/rules/task-rules.js';
import { allMatch, subjectsOf, valuesOf } from './situation.js';
import type { Situation, Values } from './situation.js';

export const QUESTION_TYPES = ['choice', 'checklist', 'list', 'number', 'day', 'place', 'companions', 'travelWindow'] as const;

/** A question as a form shows it. */
export interface Question {
  /** The fact, the checklist, `companions` or `travelWindow`. */
  readonly id: string;
  readonly type: (typeof QUESTION_TYPES)[number];
  readonly facts: readonly FactName[];
  /** The options of a choice question, besides `unknown`. */
  readonly values: readonly string[];
  /** Set where each traveller is asked separately. */
  readonly personRef: string | null;
  readonly about: 'principal' | 'everybody' | 'person';
  readonly optional: boolean;
  /** The answers that other questions in the same part of the form must have for this question to apply. */
  readonly showIf: Condition;
  /** The answer in most cases, which the form offers for confirmation. */
  readonly usual?: string;
  /** The answer that follows from the part's document, if the other answers in the form match `impliedIf`. */
  readonly implied?: string;
  readonly impliedIf?: Condition;
  /** The recorded answers that the form does not ask for again. */
  readonly carriedOver?: readonly string[];
}

const TYPE_OF_KIND: Readonly<Record<FactDeclaration['kind'], Question['type']>> = {
  ...({ tri: 'choice', disclosure: 'choice', enum: 'choice', text: 'choice', integer: 'number', day: 'day' } as const),
  ...({ set: 'list', countries: 'list', languages: 'list', country: 'place', region: 'place', places: 'place' } as const),
};

function answersTo(fact: FactName): readonly string[] {
  const declared: FactDeclaration = FACTS[fact];
  if (declared.kind === 'tri') return ['yes', 'no'];
  return declared.kind === 'enum' ? declared.values : [];
}

function questionOf(rule: QuestionRule, person: CodedPerson | undefined, showIf: Condition, impliedIf: Condition | undefined): Question {
  const { fact, checklist = '', ask, values, about, usual, implied, carriedOver, optional = false } = rule;
  const subject = about === 'everybody' ? about : 'principal';
  return {
    id: fact ?? ask ?? checklist,
    type: fact === undefined ? (ask ?? 'checklist') : TYPE_OF_KIND[FACTS[fact].kind],
    facts: factsOf(rule),
    values: values ?? (fact === undefined ? [] : answersTo(fact)),
    personRef: person?.personRef ?? null,
    about: person === undefined ? subject : 'person',
    optional,
    showIf,
    ...(usual !== undefined && { usual }),
    // The conditions describe the principal, so nothing follows for a companion.
    ...(implied !== undefined && impliedIf !== undefined && person?.role !== 'accompanying' && { implied, impliedIf }),
    ...(carriedOver !== undefined && { carriedOver }),
  };
}

/** Whether the case holds an answer. `asked` are facts that were asked and are not known. */
export function isAnswered({ type, facts, personRef }: Question, situation: Situation, asked: readonly string[] = []): boolean {
  if (type === 'travelWindow') return situation.travelWindow !== null;
  if (type === 'companions') return situation.facts.dependentChildren !== undefined || situation.persons.length > 1;
  const person = situation.persons.find((each) => each.personRef === personRef);
  const values = valuesOf(situation, person);
  return facts.every((name) => (values[name] ?? 'unknown') !== 'unknown' || asked.includes(name));
}

/** Returns what a condition asks of the facts that the form can still change, or undefined if another fact already fails it. */
function leftToForm(condition: Condition | undefined, others: readonly QuestionRule[], values: Values): Condition | undefined {
  if (condition === undefined) return {};
  const inForm: readonly string[] = others.flatMap(factsOf);
  const conditions = Object.entries(condition);
  const isPossible = allMatch(Object.fromEntries(conditions.filter(([name]) => !inForm.includes(name))), values);
  return isPossible ? Object.fromEntries(conditions.filter(([name]) => inForm.includes(name))) : undefined;
}

/** The questions of a part that apply to this case, or may apply depending on other answers in the same form. */
export function questionsOf({ questions = [] }: PartRule, situation: Situation): Question[] {
  const values = valuesOf(situation);
  return questions.flatMap((rule) => {
    const others = questions.filter((other) => other !== rule);
    const showIf = leftToForm(rule.when, others, values);
    if (showIf === undefined) return [];
    return subjectsOf(rule.about, situation)
      .map((person) => questionOf(rule, person, showIf, leftToForm(rule.impliedIf, others, values)))
      .filter((question) => rule.ifMissing !== true || !isAnswered(question, situation));
  });
}
