import { NativeSelect } from '@mantine/core';
import { useTranslation } from 'react-i18next';

const RELATIONS = ['child', 'spouse', 'parent', 'sibling', 'carer', 'other'] as const;

interface Props {
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** What somebody is to the person of the case. Nothing is chosen beforehand: only their own child travels without a guardian (ADR 0011). */
export function Relation({ value, onChange }: Props) {
  const { t } = useTranslation('travellers');
  // A case system may have said it in a word of its own, which stays until another is chosen.
  const said = RELATIONS.some((relation) => relation === value) ? [] : [{ value, label: t(`relation.${value}`, { defaultValue: value }) }];
  return (
    <NativeSelect
      label={t('relation')}
      required
      value={value}
      onChange={({ currentTarget }) => onChange(currentTarget.value)}
      data={[...said, ...RELATIONS.map((relation) => ({ value: relation, label: t(`relation.${relation}`) }))]}
    />
  );
}
