import { useSentence } from '../../shared/refusals/sentence.js';
import { meaningOf } from '../../shared/refusals/refusal-text.js';

interface Refused {
  readonly rule: string;
  readonly detail: string;
}

/** For these rules, `detail` says which kind of value was expected. */
const NOT_UNDERSTOOD = ['unknown-value', 'fact-value'];
const EXPECTED_VALUE_PATTERNS = { country: /ISO 3166-1/, language: /ISO 639/, ages: /range of ages/ } as const;
const UNREADABLE = ['json', 'is-object', 'empty', 'value'];

/** Maps a rule to another rule that means the same to a user who is correcting the file. */
const EQUIVALENT_RULES: Readonly<Record<string, string>> = {
  'not-found': 'party',
  'unknown-field': 'unknown-column',
  'fact-name': 'unknown-column',
  'is-partial-day': 'date',
};

function ruleOf({ rule, detail }: Refused): string {
  if (UNREADABLE.includes(rule)) return 'unreadable';
  if (rule === 'is-in' && detail.includes('officer of')) return 'officer';
  if (!NOT_UNDERSTOOD.includes(rule)) return EQUIVALENT_RULES[rule] ?? rule;
  return Object.entries(EXPECTED_VALUE_PATTERNS).find(([, pattern]) => pattern.test(detail))?.[0] ?? 'unknown-value';
}

/**
 * Returns the candidate translation keys, most specific first. A row that is refused for the same reason as a request gets the same
 * message.
 */
export const keysOf = (refused: Refused): string[] => [
  `import-mapping:rule.${refused.rule}`,
  `imports:rule.${ruleOf(refused)}`,
  `refusals:rule.${meaningOf(refused)}`,
  `refusals:${refused.rule}`,
];

/** Explains why a row was refused, in the page's language. Falls back to the server's text. */
export function useReasonOf(): (refused: Refused) => string {
  const sentence = useSentence('imports');
  return (refused) => sentence(keysOf(refused), refused.detail);
}
