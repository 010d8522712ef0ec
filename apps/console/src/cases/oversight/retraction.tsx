import { Button, NativeSelect, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { reasonsField } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';

const CORRECTION_REASONS = ['wrong-details', 'wrong-case', 'recorded-twice', 'did-not-happen'] as const;

interface Props {
  readonly caseRef: string;
  readonly actId: string;
  readonly action: string;
  /** Text that explains the consequences. */
  readonly explained: string;
  readonly onDone?: () => void;
}

/** Retracts an action that the user recorded in error. The authority cannot retract it on the user's behalf. */
export function RetractAction({ caseRef, actId, action, explained, ...form }: Props) {
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  const [reason, setReason] = useState<(typeof CORRECTION_REASONS)[number]>('wrong-details');
  if (!isOpen)
    return (
      <Button w="fit-content" variant="default" onClick={() => setOpen(true)}>
        {action}
      </Button>
    );
  return (
    <Stack gap="xs">
      <Text size="sm">{explained}</Text>
      <NativeSelect
        w="fit-content"
        label={t('other.wrong')}
        value={reason}
        data={CORRECTION_REASONS.map((value) => ({ value, label: t(`other.${value}`) }))}
        onChange={({ currentTarget }) => setReason(currentTarget.value as typeof reason)}
      />
      <ApiForm
        method="post"
        path="/api/returns/{caseRef}/retraction"
        params={{ caseRef }}
        fields={reasonsField('explanation', t('other.why'))}
        submit={action}
        name={actId}
        fixed={{ actId, reason }}
        {...form}
      />
    </Stack>
  );
}
