import { NativeSelect } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { Problem } from '../api/problem.js';
import type { components } from '../api/schema.js';

export type Encoding = NonNullable<components['schemas']['ImportMappingDto']['encoding']>;

/** Each label shows sample letters, which help users more than the code page number. */
const ENCODINGS: Readonly<Partial<Record<Encoding, string>>> = {
  'utf-8': 'Unicode (UTF-8)',
  'utf-16le': 'Unicode (UTF-16)',
  'windows-1252': 'Windows-1252 (ä é ñ ç)',
  'windows-1250': 'Windows-1250 (ă ţ č ł)',
  'windows-1251': 'Windows-1251 (ж я ї)',
  'windows-1253': 'Windows-1253 (λ ω)',
  'windows-1254': 'Windows-1254 (ğ ı ş)',
  'windows-1256': 'Windows-1256 (عربي)',
  'windows-1257': 'Windows-1257 (ā ė ų)',
  'koi8-u': 'KOI8 (ж я ї)',
  macintosh: 'Macintosh (ä é ñ ç)',
  cp850: 'MS-DOS 850 (ä é ñ ç)',
};

/** Whether a file was refused because it is not in the expected encoding. */
export const asksForEncoding = (error: unknown): boolean =>
  (error as Problem | null)?.errors?.some(({ rule }) => rule === 'encoding') === true;

export function EncodingSelect({
  value = 'utf-8',
  onChange,
}: {
  readonly value: string | undefined;
  readonly onChange: (chosen: Encoding) => void;
}) {
  const { t } = useTranslation('refusals');
  return (
    <NativeSelect
      label={t('field.encoding')}
      value={value}
      maw={560}
      data={Object.entries({ [value]: value, ...ENCODINGS }).map(([name, label]) => ({ value: name, label }))}
      onChange={({ currentTarget }) => onChange(currentTarget.value as Encoding)}
    />
  );
}
