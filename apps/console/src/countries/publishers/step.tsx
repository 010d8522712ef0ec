import { Paper, Stack, Text, Title } from '@mantine/core';
import { useId } from 'react';
import type { ReactNode } from 'react';
import { useFormat } from '../../shared/ui/format.js';

interface Props {
  readonly number: number;
  readonly title: string;
  readonly hint?: string;
  readonly children: ReactNode;
}

/** One numbered part of a long form. */
export function Step({ number, title, hint, children }: Props) {
  const id = useId();
  const format = useFormat();
  return (
    <Paper component="section" aria-labelledby={id} withBorder p="md">
      <Stack>
        <div>
          <Title order={2} id={id}>
            {format.number(number)}. {title}
          </Title>
          {hint !== undefined && (
            <Text size="sm" c="dimmed" mt={4}>
              {hint}
            </Text>
          )}
        </div>
        {children}
      </Stack>
    </Paper>
  );
}
