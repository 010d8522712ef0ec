import { NativeSelect } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { PlannedReturn } from '../case/planned-return.js';
import { companionsOf, everybodyOf, useWho } from './who-travels.js';

const EVERYBODY = 'everybody';

interface Props {
  readonly planned: PlannedReturn;
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** Each is asked about apart. */
  readonly isOne?: boolean;
}

/** The persons of a record, as the API wants them: none stands for everybody. */
export const personsOf = (value: string): readonly string[] => (value === '' || value === EVERYBODY ? [] : [value]);

/** A certificate of the mother says nothing of her children: where several travel, whoever records it says whom it is about. */
export function PersonPicker({ planned, value, onChange, isOne = false }: Props) {
  const { t } = useTranslation('travellers');
  const whoIs = useWho(everybodyOf(planned));
  const companions = companionsOf(planned);
  if (companions.length === 0) return null;
  const principal = everybodyOf(planned).find(({ role }) => role === 'principal');
  return (
    <NativeSelect
      label={t('whom')}
      required
      value={value}
      onChange={({ currentTarget }) => onChange(currentTarget.value)}
      data={[
        { value: '', label: '' },
        { value: principal?.personRef ?? '', label: t('whom.principal') },
        ...companions.map((companion) => ({ value: companion.personRef, label: whoIs(companion) })),
        ...(isOne ? [] : [{ value: EVERYBODY, label: t('whom.all') }]),
      ]}
    />
  );
}
