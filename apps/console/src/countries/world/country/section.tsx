import { Stack, Title } from '@mantine/core';
import { Suspense } from 'react';
import type { ReactNode } from 'react';
import { Loading } from '../../../shared/ui/loading.js';

/** A part of the country page. It waits for its own translations, so that the parts above it need not. */
export function Section({ id, title, children }: { readonly id: string; readonly title: string; readonly children: ReactNode }) {
  return (
    <Stack component="section" aria-labelledby={id} gap="xs">
      <Title order={2} id={id} tabIndex={-1} style={{ scrollMarginTop: '5rem' }}>
        {title}
      </Title>
      <Suspense fallback={<Loading />}>{children}</Suspense>
    </Stack>
  );
}
