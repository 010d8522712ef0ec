import { Button, NativeSelect, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { TextForm } from '../../shared/ui/text-form.js';

const WRONG = ['wrong-details', 'wrong-case', 'recorded-twice', 'did-not-happen'] as const;

interface Props {
  readonly caseRef: string;
  readonly actId: string;
  readonly action: string;
  /** What follows from it. */
  readonly explained: string;
  readonly onDone?: () => void;
}

/** An act of the reader's own that was recorded in error: the authority cannot take it back. */
export function RetractAction({ caseRef, actId, action, explained, ...form }: Props) {
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  const [reason, setReason] = useState<(typeof WRONG)[number]>('wrong-details');
  const retract = api.useMutation('post', '/api/returns/{caseRef}/retraction');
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
        data={WRONG.map((value) => ({ value, label: t(`other.${value}`) }))}
        onChange={({ currentTarget }) => setReason(currentTarget.value as typeof reason)}
      />
      <TextForm
        {...form}
        name={`take back ${caseRef} ${actId}`}
        label={t('other.why')}
        action={action}
        pointer="#/explanation"
        send={(explanation) => retract.mutateAsync({ params: { path: { caseRef } }, body: { actId, reason, explanation } })}
      />
    </Stack>
  );
}
