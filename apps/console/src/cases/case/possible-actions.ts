import type { PlannedReturn } from './planned-return.js';

type State = PlannedReturn['state'];

const BEFORE: readonly State[] = ['under-review', 'awaiting-support', 'blocked', 'ready-for-decision', 'approved', 'suspended'];
const ON_THE_WAY: readonly State[] = ['departed', 'departed-outside'];
const ARRIVED: readonly State[] = ['arrived', 'in-follow-up'];
const ENDED: readonly State[] = ['refused', 'withdrawn'];

/** What happens more rarely, and while a case is in which state; the server has the last word. */
const ACTS = {
  'withdraw-person': [...BEFORE, 'refused'],
  'withdraw-authority': [...BEFORE, 'refused'],
  missing: BEFORE,
  family: [...BEFORE, ...ENDED],
  'name-parent': BEFORE,
  separation: BEFORE,
  untie: [...BEFORE, ...ON_THE_WAY, ...ARRIVED, ...ENDED],
  outside: [...BEFORE, ...ENDED, 'closed'],
  diverted: ON_THE_WAY,
  aborted: ON_THE_WAY,
  'turned-back': ON_THE_WAY,
  'entry-refused': ON_THE_WAY,
  'follow-up-complete': ARRIVED,
  'monitoring-declined': ARRIVED,
  untraceable: [...ON_THE_WAY, ...ARRIVED],
  death: [...BEFORE, ...ON_THE_WAY, ...ARRIVED, ...ENDED],
  'refusal-final': ['refused'],
  withdrawn: ['withdrawn'],
  mistake: [...BEFORE, ...ON_THE_WAY, ...ARRIVED, ...ENDED, 'closed'],
  duplicate: [...BEFORE, ...ENDED],
  'registered-in-error': [...BEFORE, ...ENDED],
} as const satisfies Record<string, readonly State[]>;
export type Act = keyof typeof ACTS;

/** These make a case vanish from the work of others, or decide who leaves with whom. */
const OF_SENIORS: readonly Act[] = ['duplicate', 'registered-in-error', 'name-parent', 'separation', 'untie'];

type Standing = Pick<PlannedReturn, 'state' | 'lateRefusalPossible' | 'party' | 'facts'>;

export function possibleActions({ state, lateRefusalPossible, party, facts }: Standing, isSenior: boolean): readonly Act[] {
  return (Object.keys(ACTS) as Act[]).filter(
    (act) =>
      ((ACTS[act] as readonly State[]).includes(state) || (act === 'entry-refused' && lateRefusalPossible)) &&
      (isSenior || !OF_SENIORS.includes(act)) &&
      (act !== 'separation' || party?.kind === 'family') &&
      (act !== 'untie' || (party?.adults ?? []).length > 0) &&
      (act !== 'name-parent' || (party?.kind === 'family' && facts['childSituation'] === 'with-parent')),
  );
}
