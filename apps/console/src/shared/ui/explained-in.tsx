import { NativeSelect } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useLanguages } from './languages.js';

/** Returns the recorded languages of a case's principal. */
export const spokenBy = ({ facts }: { readonly facts: Readonly<Record<string, unknown>> }): readonly string[] =>
  Array.isArray(facts['languages']) ? facts['languages'].map(String) : [];

/** Returns the person's language if they speak only one. Otherwise returns an empty string, so that the user must choose. */
export const soleLanguageOf = (spoken: readonly string[]): string => (spoken.length === 1 ? (spoken[0] ?? '') : '');

interface Props {
  /** Empty until a language is chosen. */
  readonly value: string;
  readonly choose: (language: string) => void;
  readonly required?: boolean;
}

/** Asks in which language something was explained to the person, regardless of the page's or the letter's language. */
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
