import { NativeSelect } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { PlannedReturn } from '../case/planned-return.js';
import { companionsOf, travellersOf, useTravellerLabel } from './who-travels.js';

const EVERYBODY = 'everybody';

interface Props {
  readonly planned: PlannedReturn;
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** If true, exactly one person must be chosen. */
  readonly isOne?: boolean;
}

/** Returns a record's persons in the API's form, where an empty list means everybody. */
export const personsOf = (value: string): readonly string[] => (value === '' || value === EVERYBODY ? [] : [value]);

/** Asks whom a record concerns if several people travel, because a mother's certificate says nothing about her children. */
export function PersonPicker({ planned, value, onChange, isOne = false }: Props) {
  const { t } = useTranslation('travellers');
  const travellerLabel = useTravellerLabel(travellersOf(planned));
  const companions = companionsOf(planned);
  if (companions.length === 0) return null;
  const principal = travellersOf(planned).find(({ role }) => role === 'principal');
  return (
    <NativeSelect
      label={t('whom')}
      required
      value={value}
      onChange={({ currentTarget }) => onChange(currentTarget.value)}
      data={[
        { value: '', label: '' },
        { value: principal?.personRef ?? '', label: t('whom.principal') },
        ...companions.map((companion) => ({ value: companion.personRef, label: travellerLabel(companion) })),
        ...(isOne ? [] : [{ value: EVERYBODY, label: t('whom.all') }]),
      ]}
    />
  );
}
