import { List } from '@mantine/core';
import type { ListProps } from '@mantine/core';
import type { ComponentProps, ReactNode } from 'react';

type Props = ListProps & Pick<ComponentProps<'ul'>, 'aria-label' | 'aria-labelledby'> & { readonly items: readonly ReactNode[] };

/** A list of texts. Items are keyed by position, so they must not hold state. */
export function TextList({ items, ...list }: Props) {
  return (
    <List {...list}>
      {items.map((item, index) => (
        <List.Item key={index}>{item}</List.Item>
      ))}
    </List>
  );
}
