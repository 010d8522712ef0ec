import { NativeSelect } from '@mantine/core';
import { useTranslation } from 'react-i18next';

const RELATIONS = ['child', 'spouse', 'parent', 'sibling', 'carer', 'other'] as const;

interface Props {
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/**
 * Asks for the relationship to the principal. Nothing is preselected, because only the principal's own child travels without a guardian
 * (ADR 0011).
 */
export function Relation({ value, onChange }: Props) {
  const { t } = useTranslation('travellers');
  // An imported case may use a non-standard value, which is kept until another is chosen.
  const importedOption = RELATIONS.some((relation) => relation === value)
    ? []
    : [{ value, label: t(`relation.${value}`, { defaultValue: value }) }];
  return (
    <NativeSelect
      label={t('relation')}
      required
      value={value}
      onChange={({ currentTarget }) => onChange(currentTarget.value)}
      data={[...importedOption, ...RELATIONS.map((relation) => ({ value: relation, label: t(`relation.${relation}`) }))]}
    />
  );
}
