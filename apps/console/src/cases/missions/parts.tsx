import { Button, Stack, Text, Title } from '@mantine/core';
import { phoneText } from '@safeguard/vocabulary/phone-text';
import { useId, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Paged } from '../../shared/ui/all-pages.js';
import { useDraft } from '../../shared/ui/form-state.js';

export function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const id = useId();
  return (
    <Stack component="section" aria-labelledby={id} gap="xs">
      <Title order={2} id={id}>
        {title}
      </Title>
      {children}
    </Stack>
  );
}

/** Shows user-written text. The text is null if its encryption key is lost. */
export function UserText({ text }: { readonly text: string | null }) {
  const { t } = useTranslation('notes');
  return (
    <Text dir="auto" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
      {phoneText(text ?? t('unreadable'))}
    </Text>
  );
}

interface ToggleProps {
  readonly label: string;
  /** The form is open while this draft exists. */
  readonly draftName?: string;
  readonly children: (close: () => void) => ReactNode;
}

/** A button that is replaced by a form when clicked. */
export function FormToggle({ label, draftName = '', children }: ToggleProps) {
  const [isOpen, setOpen] = useState(false);
  const [draft] = useDraft<unknown>(draftName, undefined);
  if (isOpen || draft !== undefined) return <div className="not-on-paper">{children(() => setOpen(false))}</div>;
  return (
    <Button variant="default" w="fit-content" onClick={() => setOpen(true)}>
      {label}
    </Button>
  );
}

export function LoadMore({ of }: { readonly of: Paged }) {
  const { t } = useTranslation('missions');
  if (!of.hasNextPage) return null;
  return (
    <Button variant="default" w="fit-content" loading={of.isFetchingNextPage} onClick={() => void of.fetchNextPage()}>
      {t('more')}
    </Button>
  );
}
