import { Alert, Text } from '@mantine/core';
import type { ReactNode } from 'react';

interface Props {
  readonly children: ReactNode;
}

/** Says that an action succeeded. Screen readers announce it. */
export function Confirmation({ children }: Props) {
  return (
    <Alert color="green" role="status">
      {children}
    </Alert>
  );
}

/** Points out something that the user should know before acting. */
export function Caution({ title, children }: Props & { readonly title?: ReactNode }) {
  return (
    <Alert color="yellow" role="note" title={title}>
      {children}
    </Alert>
  );
}

/** Explains or qualifies the text beside it. */
export function SideNote({ size = 'sm', children }: Props & { readonly size?: 'xs' | 'sm' }) {
  return (
    <Text size={size} c="dimmed">
      {children}
    </Text>
  );
}
