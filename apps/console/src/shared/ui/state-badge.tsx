import type { CSSProperties } from 'react';
import type { components } from '../api/schema.js';

type State = components['schemas']['ReturnState'];

const COLOURS: Partial<Record<State, string>> = {
  blocked: 'red',
  suspended: 'red',
  refused: 'gray',
  'departed-outside': 'red',
  'awaiting-support': 'yellow',
  'ready-for-decision': 'cyan',
  approved: 'green',
};

/** The colour repeats what the word says. */
export function StateBadge({ state, name }: { readonly state: State; readonly name: string }) {
  return (
    <span className="state" style={{ '--state': `var(--mantine-color-${COLOURS[state] ?? 'gray'}-filled)` } as CSSProperties}>
      {name}
    </span>
  );
}
