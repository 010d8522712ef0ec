import type { components } from '../../shared/api/schema.js';
import type { Role } from '../../shared/app/area.js';

type State = components['schemas']['ReturnSummary']['state'];

/** Whose next step is it? The first is what an officer comes for. */
export const VIEWS = {
  mine: ['ready-for-decision', 'blocked', 'suspended', 'approved', 'draft'],
  second: ['ready-for-decision'],
  waiting: ['under-review', 'awaiting-support'],
  travelled: ['departed', 'departed-outside', 'arrived', 'in-follow-up'],
  over: ['refused', 'withdrawn', 'closed'],
  all: undefined,
} as const satisfies Record<string, readonly State[] | undefined>;
export type View = keyof typeof VIEWS;

/** What the list is narrowed to. Nothing of it stands in an address. */
export interface Filter {
  readonly view: View;
  readonly country?: string;
  readonly returnBasis?: NonNullable<ReturnFilter['returnBasis']>;
  readonly hasChild?: boolean;
  readonly team?: string;
  readonly responsible?: string;
  readonly travelFrom?: string;
  readonly travelUntil?: string;
}

/** What narrows it within whatever view is chosen. */
export const narrowerThanView = (filter: Filter): Omit<Filter, 'view'> =>
  Object.fromEntries(Object.entries(filter).filter(([name]) => name !== 'view'));

interface Count {
  readonly count: number;
  /** There may be more: nobody looked any further. */
  readonly atLeast: boolean;
}

/** As many as the API counts of what waits for a second signature. */
const AT_MOST = 1_000;

/** How many returns there are of a view; undefined where none was found among those that were looked at, and others were not. */
export function countOf(view: View, { states, awaitsSecondSignature }: components['schemas']['CountsView']): Count | undefined {
  const wanted: readonly State[] | undefined = VIEWS[view];
  const counted =
    view === 'second'
      ? [{ count: awaitsSecondSignature, atLeast: awaitsSecondSignature >= AT_MOST }]
      : states.filter(({ state }) => wanted?.includes(state) ?? true);
  const count = counted.reduce((sum, each) => sum + each.count, 0);
  const atLeast = counted.some((each) => each.atLeast);
  return count === 0 && atLeast ? undefined : { count, atLeast };
}

export type ReturnFilter = components['schemas']['ReturnFilterDto'];

/** As the API knows a filter, and keeps it under a name. */
export function returnFilterOf({ view, ...narrower }: Filter): ReturnFilter {
  const states: readonly State[] | undefined = VIEWS[view];
  return {
    ...narrower,
    ...(view === 'second' ? { awaitsSecondSignature: true } : {}),
    ...(states === undefined ? {} : { state: [...states] }),
  };
}

/** The other way round: a kept filter with the view whose states it names. */
export function filterOf({ state, awaitsSecondSignature, ...narrower }: ReturnFilter): Filter {
  const named = (Object.keys(VIEWS) as View[]).find((view) => VIEWS[view]?.join() === state?.join() && view !== 'second');
  return { ...narrower, view: awaitsSecondSignature === true ? 'second' : (named ?? 'all') };
}

/** Whatever the order in which its parts are written. */
export const isSame = (one: Filter, other: Filter): boolean =>
  Object.entries(one).sort().join('\n') === Object.entries(other).sort().join('\n');

export type Order = NonNullable<components['schemas']['SearchBody']['order']>;

export const queryOf = (filter: Filter, order: Order = 'due') => ({ order, ...returnFilterOf(filter) });

/** Whose returns they are: only these people change anything from the list. */
export const isAuthority = (roles: readonly Role[]): boolean => roles.some((role) => role === 'officer' || role === 'senior-officer');
