import { Button, Paper, Stack, Title } from '@mantine/core';
import { useEffect, useId, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';

/**
 * Focuses the plan section when an alert or the to-do list links here with `#plan`. The section loads after the page, so the browser does
 * not scroll to it.
 */
export function PlanRegion({ children }: { readonly children: ReactNode }) {
  const { t } = useTranslation('plans');
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (location.hash !== '#plan') return;
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView();
  }, []);
  return (
    <Stack component="section" aria-labelledby="plan" gap="sm" style={{ overflowWrap: 'anywhere' }}>
      <Title order={2} id="plan" ref={heading} tabIndex={-1}>
        {t('title')}
      </Title>
      {children}
    </Stack>
  );
}

export function Part({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const id = useId();
  return (
    <Paper component="section" aria-labelledby={id} withBorder p="sm">
      <Stack gap="sm">
        <Title order={3} size="h5" id={id}>
          {title}
        </Title>
        {children}
      </Stack>
    </Paper>
  );
}

/** One record in a section, separated from the previous one by a line. */
export function Entry({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <Stack role="group" aria-label={label} gap={6} pt="xs" style={{ borderTop: '1px solid var(--mantine-color-default-border)' }}>
      {children}
    </Stack>
  );
}

interface OpenerProps {
  readonly label: string;
  readonly isMain?: boolean;
  readonly children: (close: () => void) => ReactNode;
}

/** A button that opens a form below it. */
export function Opener({ label, isMain = false, children }: OpenerProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button
        variant={isMain && !isOpen ? 'filled' : 'default'}
        size={isMain ? 'sm' : 'xs'}
        w="fit-content"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {label}
      </Button>
      {isOpen && <div style={{ width: '100%' }}>{children(() => setOpen(false))}</div>}
    </>
  );
}
