import { Checkbox } from '@mantine/core';
import { MAY_HAPPEN_AGAIN } from '@safeguard/vocabulary/warnings';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import type { FactName, SayFacts } from './fact-field.js';
import type { PlannedReturn } from './planned-return.js';

interface Props extends Pick<SayFacts, 'saidOf'> {
  readonly planned: PlannedReturn;
  readonly fact: FactName;
  readonly again: readonly FactName[];
  readonly sayAgain: (facts: readonly FactName[]) => void;
}

/** A box under each danger on file: its `yes` alone would be no news. One that is ticked stays in sight, since it is sent. */
export function RecurringRisk({ planned, fact, saidOf, again, sayAgain }: Props) {
  const { t } = useTranslation('facts');
  const { nameOf } = useFacts();
  const isTicked = again.includes(fact);
  if (!isTicked && !(MAY_HAPPEN_AGAIN.includes(fact) && planned.facts[fact] === 'yes' && saidOf(fact) === 'yes')) return null;
  return (
    <Checkbox
      size="sm"
      label={t('happenedAgain')}
      aria-label={`${t('happenedAgain')}: ${nameOf(fact)}`}
      description={isTicked && t('happenedAgain.explained')}
      checked={isTicked}
      onChange={() => sayAgain(isTicked ? again.filter((each) => each !== fact) : [...again, fact])}
    />
  );
}
