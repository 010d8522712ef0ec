import type { components } from '../api/schema.js';
import { StatusBadge } from './status-badge.js';
import type { Tone } from './status-badge.js';

type State = components['schemas']['Stage'];

export const STATE_TONES: Readonly<Record<State, Tone>> = {
  draft: 'neutral',
  'under-review': 'info',
  blocked: 'danger',
  'awaiting-support': 'waiting',
  'ready-for-decision': 'action',
  'cooling-off': 'waiting',
  approved: 'success',
  suspended: 'danger',
  refused: 'neutral',
  withdrawn: 'neutral',
  departed: 'info',
  'departed-outside': 'critical',
  arrived: 'success',
  'in-follow-up': 'success',
  closed: 'neutral',
};

/** The state of a return, in its status colour. */
export function StateBadge({ state, name }: { readonly state: State; readonly name: string }) {
  return <StatusBadge tone={STATE_TONES[state]}>{name}</StatusBadge>;
}
