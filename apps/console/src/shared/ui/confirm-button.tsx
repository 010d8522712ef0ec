import { Button, Group, Stack, Text } from '@mantine/core';
import { useId, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';

interface Props {
  readonly label: string;
  /** The name of the action's target, for screen readers. */
  readonly about: string;
  /** Text that explains what cannot be undone. */
  readonly consequence: string;
  readonly isSending: boolean;
  readonly act: () => void;
  /** Shown below the consequence. */
  readonly children?: ReactNode;
}

/** A button for actions that must not happen by accident. It explains the consequence and asks for confirmation. */
export function ConfirmButton({ label, about, consequence, isSending, act, children }: Props) {
  const { t } = useTranslation();
  const [isConfirming, setConfirming] = useState<boolean>();
  const id = useId();
  if (isConfirming !== true)
    return (
      <Button
        size="xs"
        variant="default"
        w="fit-content"
        autoFocus={isConfirming === false}
        aria-label={`${label}: ${about}`}
        onClick={() => setConfirming(true)}
      >
        {label}
      </Button>
    );
  return (
    <Stack gap="xs" role="group" aria-label={`${label}: ${about}`} maw={320}>
      <Text size="sm" id={id}>
        {consequence}
      </Text>
      {children}
      <Group gap="xs">
        <Button size="xs" color="red" autoFocus aria-describedby={id} loading={isSending} onClick={act}>
          {t('sure')}
        </Button>
        <Button size="xs" variant="default" onClick={() => setConfirming(false)}>
          {t('sure.not')}
        </Button>
      </Group>
    </Stack>
  );
}
