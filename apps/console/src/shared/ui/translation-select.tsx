import { NativeSelect } from '@mantine/core';
import type { NativeSelectProps } from '@mantine/core';
import { LANGUAGE_NAMES } from '@safeguard/vocabulary/languages';
import { useTranslation } from 'react-i18next';

interface Props extends Omit<NativeSelectProps, 'data' | 'description'> {
  /** The languages to offer, by code. The default is the staff's languages. */
  readonly names?: Readonly<Record<string, string>>;
}

/** Offers the languages that texts are written in, and says that the translations are machine-made. */
export function TranslationSelect({ names = LANGUAGE_NAMES, ...props }: Props) {
  const { t } = useTranslation();
  const data = Object.entries(names).map(([value, label]) => ({ value, label }));
  return <NativeSelect {...props} description={t('language.machine-made')} data={data} />;
}
