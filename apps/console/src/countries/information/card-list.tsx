import { Paper, Stack } from '@mantine/core';
import type { ReactNode } from 'react';

export function CardList({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <Stack component="ul" aria-label={label} gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
      {children}
    </Stack>
  );
}

export function Card({ children }: { readonly children: ReactNode }) {
  return (
    <Paper withBorder p="sm" component="li" style={{ overflowWrap: 'anywhere' }}>
      <Stack gap={6}>{children}</Stack>
    </Paper>
  );
}
