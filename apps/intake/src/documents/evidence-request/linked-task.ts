import { WARNINGS } from '@safeguard/contracts';
import type { EvidenceOutcome, FactName, Facts, LinkedKind } from '@safeguard/contracts';
import type { PersonInput } from '../../person/identity/read-persons.js';
import type { ReturnPatch } from '../../registration/revision/read-patch.js';
import { findingsOf, revisionFields, withAnswers } from '../../registration/task-form/findings.js';
import type { Answers, Finding } from '../../registration/task-form/findings.js';
import { questionsOf } from '../../registration/task-form/questions.js';
import type { Question } from '../../registration/task-form/questions.js';
import { allMatch, valuesOf } from '../../registration/task-form/situation.js';
import type { Situation, Values } from '../../registration/task-form/situation.js';
import type { PartRule } from '../../person/rules/task-rules.js';

/** The part of a task that a link asks its issuer to fill in. */
export interface LinkedTask {
  readonly part: PartRule;
  readonly questions: readonly Question[];
  /** Whether the issuer chooses the outcome. Otherwise, the outcome of each record follows from the answers. */
  readonly asksOutcome: boolean;
}

export type AnswerField = `answer.${string}`;
type Posted = ReadonlyMap<string, readonly string[]>;

/** Returns a question's form field. For a checklist, this field holds the answer for the items that are not ticked. */
export const fieldOf = ({ id, personRef }: Question): AnswerField => `answer.${id}${personRef === null ? '' : `.${personRef}`}`;
export const ticksOf = (question: Question): AnswerField => `${fieldOf(question)}.ticked`;

/**
 * Builds the task that a link shows. `named` lists the persons whom the issuer was asked about. The page has no script, so it includes only
 * choice and checklist questions.
 */
export function linkedTask(part: PartRule, situation: Situation, named: readonly string[]): LinkedTask {
  const isNamed = (personRef: string | null): boolean => personRef === null || situation.persons.length < 2 || named.includes(personRef);
  const questions = questionsOf(part, situation).filter(
    ({ type, showIf, personRef }) =>
      (type === 'choice' || type === 'checklist') && allMatch(showIf, valuesOf(situation)) && isNamed(personRef),
  );
  return { part, questions, asksOutcome: part.records?.some(({ askOutcome }) => askOutcome === true) === true };
}

function answerTo(question: Question, posted: Posted): Values | undefined {
  const [value = '', ...more] = posted.get(fieldOf(question)) ?? [];
  const isChecklist = question.type === 'checklist';
  if (more.length > 0 || ![...(isChecklist ? ['no'] : question.values), 'unknown'].includes(value)) return undefined;
  const ticked = isChecklist ? (posted.get(ticksOf(question)) ?? []) : [];
  return Object.fromEntries(question.facts.map((fact) => [fact, ticked.includes(fact) ? 'yes' : value]));
}

export function readLinkedAnswers({ questions }: LinkedTask, posted: Posted): Answers & { readonly missing: readonly AnswerField[] } {
  const answersOf = (ref: string | null): Values =>
    Object.fromEntries(
      questions.filter(({ personRef }) => personRef === ref).flatMap((each) => Object.entries(answerTo(each, posted) ?? {})),
    );
  return {
    facts: answersOf(null),
    persons: Object.fromEntries(questions.flatMap(({ personRef }) => (personRef === null ? [] : [[personRef, answersOf(personRef)]]))),
    missing: questions.filter((question) => answerTo(question, posted) === undefined).map(fieldOf),
  };
}

/** Returns the evidence records derived from the answers, limited to the requested kinds and persons. */
export function linkedFindings(
  { part }: LinkedTask,
  answered: { readonly situation: Situation; readonly answers: Answers; readonly outcome: EvidenceOutcome | undefined },
  asked: { readonly kinds: readonly LinkedKind[]; readonly named: readonly string[] },
): { readonly findings: readonly Finding[]; readonly implied: Values } {
  const { findings, implied } = findingsOf(part, withAnswers(answered.situation, answered.answers), answered.outcome);
  const isAsked = ({ kind, persons = [] }: Finding): boolean =>
    asked.kinds.some((each) => each === kind) && persons.every((personRef) => asked.named.includes(personRef));
  return { findings: findings.filter(isAsked), implied };
}

/**
 * Converts the answers to a change of the case. The issuer does not see the case. "None of these" therefore removes no risk that another
 * user stated, and "not known" removes no reported risk indicator.
 */
export function linkedChange(
  { questions }: LinkedTask,
  answers: Answers,
  implied: Values,
  situation: Situation,
): Pick<ReturnPatch, 'facts' | 'unknown' | 'asked' | 'persons'> {
  const risks: readonly string[] = questions.flatMap(({ type, facts }) => (type === 'checklist' ? facts : []));
  const withoutRemovals = (given: Values, personRef?: string): Values => {
    const known = valuesOf(
      situation,
      situation.persons.find((person) => person.personRef === personRef),
    );
    const removes = (name: string, value: unknown): boolean =>
      risks.includes(name)
        ? known[name] === 'yes' && value !== 'yes'
        : value === 'unknown' && WARNINGS.get(name)?.includes(known[name] as string) === true;
    return Object.fromEntries(Object.entries(given).filter(([name, value]) => !removes(name, value)));
  };
  const own = Object.fromEntries(
    Object.entries(answers.persons).map(([personRef, given]) => [personRef, withoutRemovals(given, personRef)]),
  );
  const { facts, asked, persons } = revisionFields({ facts: { ...implied, ...withoutRemovals(answers.facts) }, persons: own }, situation);
  return {
    facts: Object.fromEntries(Object.entries(facts).filter(([, value]) => value !== 'unknown')) as Facts,
    unknown: Object.keys(facts).filter((name) => facts[name] === 'unknown') as FactName[],
    asked: asked as FactName[],
    ...(persons !== undefined && { persons: persons as unknown as PersonInput[] }),
  };
}
