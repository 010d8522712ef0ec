import { useSentence } from '../../shared/refusals/sentence.js';

interface Broken {
  readonly rule: string;
  readonly detail: string;
}

/** What the refusals of forms say in the same words. */
const AS_IN_FORMS: Readonly<Record<string, string>> = {
  object: 'form',
  uuid: 'form',
  organisation: 'form',
  region: 'form',
  text: 'max-length',
  required: 'missing',
  unique: 'array-unique',
  capacity: 'max',
};
const ALIKE: Readonly<Record<string, string>> = { size: 'list', 'organisation-taken': 'taken' };

const ONE_OF = /^must be one of (.+)$/;

function wordsFor(why: 'refused' | 'left-out', { rule, detail }: Broken): string {
  if (why === 'left-out') return `directory:left-out.${rule}`;
  if (ONE_OF.test(detail)) return 'directory:rule.values';
  const inForms = AS_IN_FORMS[rule];
  return inForms === undefined ? `directory:rule.${ALIKE[rule] ?? rule}` : `refusals:rule.${inForms}`;
}

/** Why something in a file of partners was refused, or left out, in the language of the page; what has no words in it as the server says it. */
export function useReasonOf(why: 'refused' | 'left-out'): (broken: Broken) => string {
  const sentence = useSentence('directory');
  return (broken) => sentence([wordsFor(why, broken)], broken.detail, ONE_OF.exec(broken.detail)?.[1]);
}
