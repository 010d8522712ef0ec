import { NativeSelect } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useLanguages } from './languages.js';

/** Languages on record for the person a case is about. */
export const spokenBy = ({ facts }: { readonly facts: Readonly<Record<string, unknown>> }): readonly string[] =>
  Array.isArray(facts['languages']) ? facts['languages'].map(String) : [];

/** Known without asking only of somebody who speaks no other. */
export const onlyOne = (spoken: readonly string[]): string => (spoken.length === 1 ? (spoken[0] ?? '') : '');

interface Props {
  /** Empty while nobody has said. */
  readonly value: string;
  readonly choose: (language: string) => void;
  readonly required?: boolean;
}

/** In which language something was explained to the person, whatever this page or a letter is written in. */
export function ExplainedIn({ value, choose, required = false }: Props) {
  const { t } = useTranslation();
  const languages = useLanguages(value === '' ? [] : [value]);
  return (
    <NativeSelect
      label={t('explained-in')}
      required={required}
      value={value}
      data={[{ value: '', label: '' }, ...languages]}
      onChange={({ currentTarget }) => choose(currentTarget.value)}
    />
  );
}
