import { Suspense } from 'react';
import { problemOf } from '../api/problem.js';
import type { components } from '../api/schema.js';
import { TextList } from '../ui/text-list.js';
import { useCauses, useReasons } from './reasons.js';

type Refused = Pick<components['schemas']['DepartureProspectView'], 'obstacles'>;

function BlockingConditions({ obstacles }: Refused) {
  const reasonOf = useReasons();
  const causeOf = useCauses();
  const lines = new Set(obstacles.map(({ code, guard }) => (code.startsWith('SG-') ? causeOf(code) : reasonOf(code, guard))));
  return <TextList size="sm" items={[...lines]} />;
}

/**
 * Lists the blocking conditions behind a rejected action that the page does not already show, such as conditions for another time or
 * another case.
 */
export function RefusalReasons({ error }: { readonly error: unknown }) {
  const obstacles = (problemOf(error) as Partial<Refused> | undefined)?.obstacles;
  return <Suspense>{obstacles !== undefined && <BlockingConditions obstacles={obstacles} />}</Suspense>;
}
