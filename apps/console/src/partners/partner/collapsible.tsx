import { Paper, Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';

interface Props {
  readonly title: string;
  /** If false, the content is shown without collapsing. */
  readonly when: boolean;
  readonly children: ReactNode;
}

/** Keeps secondary content one tap away, so that a phone shows the task at hand. */
export function Collapsible({ title, when, children }: Props) {
  if (!when) return children;
  return (
    <Paper component="details" withBorder>
      <Text component="summary" fw={600} p="sm" style={{ cursor: 'pointer' }}>
        {title}
      </Text>
      <Stack gap="sm" p="sm" pt={0}>
        {children}
      </Stack>
    </Paper>
  );
}
