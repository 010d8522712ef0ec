import { Checkbox, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { useFormat } from '../../shared/ui/format.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useAccountName } from '../../shared/ui/account-names.js';

interface Props {
  readonly planned: PlannedReturn;
  readonly fact: string;
  readonly isUnknown: (fact: string) => boolean;
  readonly setUnknown: (fact: string, isUnknown: boolean) => void;
}

/** Records that a question was asked but the answer is unknown, or shows who recorded that. */
export function UnknownAnswer({ planned, fact, isUnknown, setUnknown }: Props) {
  const { t } = useTranslation('facts');
  const { whoOf } = useFacts();
  const format = useFormat();
  const accountName = useAccountName();
  const asked = planned.asked.find((each) => each.fact === fact);
  if (asked === undefined)
    return (
      <Checkbox
        size="sm"
        label={t('nobody-knows')}
        checked={isUnknown(fact)}
        onChange={({ currentTarget }) => setUnknown(fact, currentTarget.checked)}
      />
    );
  const { at, whose, by } = asked;
  return (
    <Text size="sm">
      {t('asked-in-vain', { day: format.day(at.slice(0, 10)), who: by === null ? whoOf(whose) : `${whoOf(whose)}, ${accountName(by)}` })}
    </Text>
  );
}
