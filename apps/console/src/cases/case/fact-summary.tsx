import type { ReactNode } from 'react';
import { useFacts } from '../../shared/facts/facts.js';
import { useAnswerText } from '../../shared/facts/answer-text.js';
import { factsOfPrincipal } from '../travellers/who-travels.js';
import type { FactName } from './fact-field.js';
import { FromReferral } from './from-referral.js';
import type { PlannedReturn } from './planned-return.js';

export function SummaryRow({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

interface Props {
  readonly planned: PlannedReturn;
  readonly facts: readonly FactName[];
  /** Further rows. */
  readonly children?: ReactNode;
}

/** Lists facts about the principal. Unknown facts are included, so that gaps are visible. */
export function FactSummary({ planned, facts, children }: Props) {
  const { nameOf } = useFacts();
  const inWords = useAnswerText();
  const known = factsOfPrincipal(planned);
  return (
    <dl className="case-summary">
      {facts.map((fact) => (
        <SummaryRow key={fact} name={nameOf(fact)}>
          {fact in known ? inWords(fact, known[fact]) || '–' : <em>{inWords(fact, 'unknown')}</em>}
          {planned.fromReferral?.facts.includes(fact) === true && <FromReferral />}
        </SummaryRow>
      ))}
      {children}
    </dl>
  );
}
