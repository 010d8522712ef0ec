import { Button, Stack } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';

interface Props {
  readonly isTyped: boolean;
  readonly isSaving: boolean;
  readonly send: () => Promise<unknown>;
  readonly children: ReactNode;
}

/** Questions that are answered together. As a form it is not sent while a place is chosen and not added: that would be lost. */
export function AnswersForm({ isTyped, isSaving, send, children }: Props) {
  const { t } = useTranslation('case');
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (isTyped) send().catch(() => undefined); // shown by whoever asks
      }}
    >
      <Stack>
        {children}
        {isTyped && (
          <Button type="submit" w="fit-content" loading={isSaving}>
            {t('questions.save')}
          </Button>
        )}
      </Stack>
    </form>
  );
}
