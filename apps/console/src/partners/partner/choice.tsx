import { Button, Group, NativeSelect } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';

/** The reasons for declining a request or withdrawing a confirmation. */
export const REASONS = ['capacity', 'competence', 'conflict-of-interest', 'safety', 'funding', 'other'] as const;

/** A select with a few values, and the button that sends the choice. */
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
