import type { components } from '../../shared/api/schema.js';
import type { Check } from './destination.js';

type Form = components['schemas']['DestinationChecksDto'];
type Finding = components['schemas']['EventCheckDto']['finding'];
export type Treaty = components['schemas']['TreatyCheckDto']['notPartyTo'][number];

export interface Answer {
  readonly choice: 'skipped' | Finding | 'all' | 'not-all';
  readonly source: string;
  readonly notPartyTo: readonly Treaty[];
}
export type Answers = Readonly<Partial<Record<Check, Answer>>>;

/** No finding is preselected. */
export const UNANSWERED: Answer = { choice: 'skipped', source: '', notPartyTo: [] };

export const lacksTreaty = ({ choice, notPartyTo }: Answer): boolean => choice === 'not-all' && notPartyTo.length === 0;

/** The checks to send; skipped ones are left out. `treatiesSeen` is the number of missing treaties that the form showed. */
export function checksOf(answers: Answers, treatiesSeen: number): Omit<Form, 'countries'> {
  const answered = Object.entries(answers).filter(([, { choice }]) => choice !== 'skipped');
  return Object.fromEntries(
    answered.map(([check, { choice, source, notPartyTo }]) => [
      check,
      check === 'treaties'
        ? { source: source.trim(), notPartyTo: choice === 'all' ? [] : notPartyTo, valueSeen: String(treatiesSeen) }
        : { source: source.trim(), finding: choice },
    ]),
  );
}
