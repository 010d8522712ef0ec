import { Checkbox } from '@mantine/core';
import { RECURRING_FACTS } from '@safeguard/vocabulary/warnings';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import type { FactName, FactAccessors } from './fact-field.js';
import type { PlannedReturn } from './planned-return.js';

interface Props extends Pick<FactAccessors, 'saidOf'> {
  readonly planned: PlannedReturn;
  readonly fact: FactName;
  readonly again: readonly FactName[];
  readonly setRecurring: (facts: readonly FactName[]) => void;
}

/**
 * Shows a "happened again" checkbox under each recorded risk, because answering `yes` again would change nothing. A ticked box stays
 * visible because its value is sent.
 */
export function RecurringRisk({ planned, fact, saidOf, again, setRecurring }: Props) {
  const { t } = useTranslation('facts');
  const { nameOf } = useFacts();
  const isTicked = again.includes(fact);
  if (!isTicked && !(RECURRING_FACTS.includes(fact) && planned.facts[fact] === 'yes' && saidOf(fact) === 'yes')) return null;
  return (
    <Checkbox
      size="sm"
      label={t('happenedAgain')}
      aria-label={`${t('happenedAgain')}: ${nameOf(fact)}`}
      description={isTicked && t('happenedAgain.explained')}
      checked={isTicked}
      onChange={() => setRecurring(isTicked ? again.filter((each) => each !== fact) : [...again, fact])}
    />
  );
}
