import { Button, Group, Stack } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckedForm } from '../../shared/form/checked-form.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { SuspensionWarning } from '../case/suspension-warning.js';

interface Props {
  readonly planned: PlannedReturn;
  /** `may`: a correction that leaves the person's identity and age as they were keeps an approval. */
  readonly suspends?: 'will' | 'may';
  readonly label: string;
  /** What the button that sends it says. */
  readonly action: string;
  readonly isPending: boolean;
  readonly error: unknown;
  /** What fails is shown here. */
  readonly send: () => Promise<void>;
  readonly cancel: () => void;
  readonly children: ReactNode;
}

/** Fields about one person, with what became of sending them. */
export function EntryForm({ planned, suspends = 'will', label, action, isPending, error, send, cancel, children }: Props) {
  const { t } = useTranslation('travellers');
  return (
    <CheckedForm
      error={error}
      aria-label={label}
      onSubmit={() => {
        send().catch(() => undefined); // shown in the summary
      }}
    >
      <Stack>
        {children}
        <SuspensionWarning planned={planned} certainty={suspends} />
        <Group>
          <Button type="submit" loading={isPending}>
            {action}
          </Button>
          <Button variant="default" onClick={cancel}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}
