import type { components } from '../../shared/api/schema.js';

type Review = components['schemas']['RiskReviewView'];
type Status = Review['safeguards'][number]['status'];

export interface Indicator {
  readonly indicator: string;
  /** Only of an indicator that analysts added. */
  readonly title?: string;
  readonly region: string | null;
  readonly value: number | string;
  readonly publisher: string;
  readonly edition: string;
  readonly licence: string;
  readonly origin?: components['schemas']['IndicatorView']['origin'];
  readonly extension?: components['schemas']['EditionExtensionView'];
  readonly referencePeriod: string;
  readonly level: string;
  readonly fresh: boolean;
}
export interface Destination {
  readonly level?: string;
  readonly dimensions?: readonly { readonly code: string; readonly level: string; readonly indicators: readonly Indicator[] }[];
}

/** One thing that two reviews see differently. */
export interface Change<T> {
  readonly code: string;
  readonly before: T | undefined;
  readonly after: T | undefined;
}

const stands = (status: Status | undefined): boolean => status === 'open' || status === 'residual';

function differing<T>(before: ReadonlyMap<string, T>, after: ReadonlyMap<string, T>, isSame: (a: T, b: T) => boolean): Change<T>[] {
  return [...new Set([...before.keys(), ...after.keys()])]
    .map((code) => ({ code, before: before.get(code), after: after.get(code) }))
    .filter(({ before: was, after: is }) => (was === undefined || is === undefined ? was !== is : !isSame(was, is)));
}

const levelsOf = ({ levels, destination }: Review): ReadonlyMap<string, string> =>
  new Map([...Object.entries(levels), ...((destination as Destination).dimensions ?? []).map(({ code, level }) => [code, level] as const)]);

const indicatorsOf = ({ destination }: Review): ReadonlyMap<string, Indicator> =>
  new Map(
    ((destination as Destination).dimensions ?? []).flatMap(({ indicators }) =>
      indicators.map(
        (indicator) => [[indicator.indicator, indicator.region].filter((part) => part !== null).join(' '), indicator] as const,
      ),
    ),
  );

/** What a later review says otherwise than an earlier one: safeguards gained, lost and changed, levels, and what the destination's profile said. */
export function reviewDiff(earlier: Review, later: Review) {
  const statuses = ({ safeguards }: Review) => new Map(safeguards.map(({ code, status }) => [code, status] as const));
  const changed = differing(statuses(earlier), statuses(later), (a, b) => a === b);
  const isGone = ({ after }: Change<Status>): boolean => after === 'not-applicable' || after === undefined;
  return {
    open: changed.filter(({ before, after }) => stands(after) && !stands(before)),
    satisfied: changed.filter(({ after }) => after === 'satisfied'),
    gone: changed.filter(isGone),
    changed: changed.filter((change) => stands(change.after) && stands(change.before)),
    levels: differing(levelsOf(earlier), levelsOf(later), (a, b) => a === b),
    indicators: differing(
      indicatorsOf(earlier),
      indicatorsOf(later),
      (a, b) => a.value === b.value && a.referencePeriod === b.referencePeriod,
    ),
  };
}
