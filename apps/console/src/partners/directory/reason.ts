import { useSentence } from '../../shared/refusals/sentence.js';

interface BrokenRule {
  readonly rule: string;
  readonly detail: string;
}

/** Rules that reuse the messages of form validation. */
const FORM_RULE_KEYS: Readonly<Record<string, string>> = {
  object: 'form',
  uuid: 'form',
  organisation: 'form',
  region: 'form',
  text: 'max-length',
  required: 'missing',
  unique: 'array-unique',
  capacity: 'max',
};
const EQUIVALENT_RULES: Readonly<Record<string, string>> = { size: 'list', 'organisation-taken': 'taken' };

const ONE_OF = /^must be one of (.+)$/;

function translationKeyOf(why: 'refused' | 'left-out', { rule, detail }: BrokenRule): string {
  if (why === 'left-out') return `directory:left-out.${rule}`;
  if (ONE_OF.test(detail)) return 'directory:rule.values';
  const inForms = FORM_RULE_KEYS[rule];
  return inForms === undefined ? `directory:rule.${EQUIVALENT_RULES[rule] ?? rule}` : `refusals:rule.${inForms}`;
}

/** Explains why part of a partner file was refused or left out, in the page's language. Falls back to the server's text. */
export function useReasonOf(why: 'refused' | 'left-out'): (problem: BrokenRule) => string {
  const sentence = useSentence('directory');
  return (problem) => sentence([translationKeyOf(why, problem)], problem.detail, ONE_OF.exec(problem.detail)?.[1]);
}
