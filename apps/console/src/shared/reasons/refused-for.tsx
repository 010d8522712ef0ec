import { List } from '@mantine/core';
import { Suspense } from 'react';
import { problemOf } from '../api/problem.js';
import type { components } from '../api/schema.js';
import { useCauses, useReasons } from './reasons.js';

type Refused = Pick<components['schemas']['DepartureProspectView'], 'obstacles'>;

function Obstacles({ obstacles }: Refused) {
  const reasonOf = useReasons();
  const causeOf = useCauses();
  const lines = new Set(obstacles.map(({ code, guard }) => (code.startsWith('SG-') ? causeOf(code) : reasonOf(code, guard))));
  return (
    <List size="sm">
      {[...lines].map((line) => (
        <List.Item key={line}>{line}</List.Item>
      ))}
    </List>
  );
}

/** The obstacles of a refusal, where the page does not show them: those of another hour, or of another case. */
export function RefusedFor({ error }: { readonly error: unknown }) {
  const obstacles = (problemOf(error) as Partial<Refused> | undefined)?.obstacles;
  return <Suspense>{obstacles !== undefined && <Obstacles obstacles={obstacles} />}</Suspense>;
}
