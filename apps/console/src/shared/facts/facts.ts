import { useTranslation } from 'react-i18next';
import type { components } from '../api/schema.js';
import { directionOf } from '../app/direction.js';
import { comma } from '../ui/format.js';

type Because = components['schemas']['BecauseView'];

/** `maybe(threatsReceived)`: the fact or paper that a condition looks at. */
export const subjectOf = (expression: string): string | undefined => /\((?:[a-z]\.)?(\w+)/.exec(expression)?.[1];

/** What a case is judged by, as people say it: facts and their answers, the papers that show them, who issues these. */
export function useFacts() {
  const { t, i18n } = useTranslation(['facts', 'terms']);
  const firstOf = (otherwise: string, ...keys: readonly string[]): string => {
    const known = keys.find((key) => i18n.exists(key));
    return known === undefined ? otherwise : t(known as 'ageBand');
  };
  /** Of a fact, a paper (EV-01), a service (SV-18), a dimension or flag of the destination. */
  const nameOf = (code: string): string => firstOf(code, `facts:${code}`, `terms:${code}`, `terms:flag.${code}`);
  /** A fact as a question, for the label of a form field. */
  const questionOf = (fact: string): string => firstOf(nameOf(fact), `facts:ask.${fact}`);
  // 0-11 would become 11-0 in a text that runs from the right.
  const figures = (answer: string): string => (directionOf(i18n.language) === 'rtl' ? `\u2066${answer}\u2069` : answer);
  const answerOf = (answer: string): string =>
    firstOf(/^\d+-\d+$/.test(answer) ? figures(answer) : answer, `facts:value.${answer}`, `terms:level.${answer}`);
  const whoOf = (role: string): string => firstOf(role, `terms:who.${role}`);
  /** `maybe(threatsReceived)` with what was found: "Threats against the person or relatives: Not known". */
  const becauseOf = ({ expression, value, evidence, evidenceState }: Because): string => {
    // Whether a service is there is no part of a review: support is confirmed after it.
    if (expression.startsWith('svc')) return (expression.match(/SV-\d+/g) ?? []).map(nameOf).join(' / ');
    const subject = nameOf(subjectOf(expression) ?? expression);
    const found = [(value ?? 'unknown') as unknown].flat().map((one) => answerOf(String(one)));
    const fact = `${subject}: ${found.join(comma())}`;
    if (evidence === undefined || evidenceState === undefined) return fact;
    const paper = `${nameOf(evidence)}: ${t(`facts:state.${evidenceState}`)}`;
    // An adverse document leaves its fact unknown, which would read as missing information.
    const isOnlyAdverse = evidenceState === 'adverse' && (value ?? 'unknown') === 'unknown';
    return expression.includes('(EV-') || isOnlyAdverse ? paper : `${fact} (${paper})`;
  };
  return { nameOf, questionOf, answerOf, whoOf, becauseOf };
}
