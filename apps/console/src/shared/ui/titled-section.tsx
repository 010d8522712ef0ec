import { Title } from '@mantine/core';
import type { ReactNode } from 'react';

interface Props {
  /** The heading's id, as the target of a link. */
  readonly id: string;
  readonly title: ReactNode;
  readonly children: ReactNode;
}

/** One subject of a screen, with its heading but without the frame of a `Card`. */
export function TitledSection({ id, title, children }: Props) {
  return (
    <section aria-labelledby={id}>
      <Title order={2} id={id} mb="xs">
        {title}
      </Title>
      {children}
    </section>
  );
}
