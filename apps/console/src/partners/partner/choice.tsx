import { Button, Group, NativeSelect } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';

/** Why a partner says no, or takes a yes back. */
export const REASONS = ['capacity', 'competence', 'conflict-of-interest', 'safety', 'funding', 'other'] as const;

/** One of a few words, and the button that sends it. */
export function Choice<T extends string>(props: {
  readonly label: string;
  readonly values: readonly T[];
  readonly nameOf: (value: T) => string;
  readonly send: (value: T) => void;
  readonly isSending: boolean;
}) {
  const { t } = useTranslation('partner');
  const [value, setValue] = useState<T | ''>('');
  return (
    <Group align="flex-end">
      <NativeSelect
        label={props.label}
        value={value}
        onChange={({ currentTarget }) => setValue(currentTarget.value as T | '')}
        data={[{ value: '', label: '' }, ...props.values.map((code) => ({ value: code, label: props.nameOf(code) }))]}
      />
      <Button variant="default" disabled={value === ''} loading={props.isSending} onClick={() => value !== '' && props.send(value)}>
        {t('request.send')}
      </Button>
    </Group>
  );
}
