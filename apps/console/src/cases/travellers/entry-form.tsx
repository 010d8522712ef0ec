import { Stack } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { FormButtons } from '../../shared/form/form-buttons.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { SuspensionWarning } from '../case/suspension-warning.js';

interface Props {
  readonly planned: PlannedReturn;
  /** Use `may` for a correction, which keeps the approval if the person's identity and age are unchanged. */
  readonly suspends?: 'will' | 'may';
  readonly label: string;
  /** The label of the submit button. */
  readonly action: string;
  readonly isPending: boolean;
  readonly error: unknown;
  /** The form shows any failure. */
  readonly send: () => Promise<void>;
  readonly cancel: () => void;
  readonly children: ReactNode;
}

/** A form about one person, with its submission errors. */
export function EntryForm({ planned, suspends = 'will', label, action, isPending, error, send, cancel, children }: Props) {
  const { t } = useTranslation('travellers');
  return (
    <CheckedForm
      error={error}
      aria-label={label}
      onSubmit={() => {
        send().catch(() => undefined); // The error summary shows the failure.
      }}
    >
      <Stack>
        {children}
        <SuspensionWarning planned={planned} certainty={suspends} />
        <FormButtons submit={action} cancel={t('cancel')} isPending={isPending} onCancel={cancel} />
      </Stack>
    </CheckedForm>
  );
}
