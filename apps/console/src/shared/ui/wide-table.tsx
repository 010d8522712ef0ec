import { Box, Table } from '@mantine/core';
import type { ReactNode } from 'react';

interface Props {
  /** Says what is listed, for people who hear the page. */
  readonly label: string;
  readonly head: readonly string[];
  /** Rows: `Table.Tr` with a `Table.Th scope="row"` first. */
  readonly children: ReactNode;
}

/** Where it is wider than the window it scrolls in a frame of its own, with the keyboard too; the page never does. */
export function WideTable({ label, head, children }: Props) {
  return (
    <Box role="region" aria-label={label} tabIndex={0} style={{ overflowX: 'auto' }}>
      <Table>
        <Table.Thead>
          <Table.Tr>
            {head.map((title) => (
              <Table.Th key={title} scope="col">
                {title}
              </Table.Th>
            ))}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>{children}</Table.Tbody>
      </Table>
    </Box>
  );
}
