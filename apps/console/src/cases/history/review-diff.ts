import type { components } from '../../shared/api/schema.js';

type Review = components['schemas']['RiskReviewView'];
type Status = Review['safeguards'][number]['status'];

export interface Indicator {
  readonly indicator: string;
  /** Set only for an indicator that analysts added. */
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
  readonly country?: string | null;
  readonly region?: string | null;
  readonly level?: string;
  readonly flags?: Readonly<Record<string, string>>;
  readonly dimensions?: readonly { readonly code: string; readonly level: string; readonly indicators: readonly Indicator[] }[];
}

/** One difference between two reviews. */
export interface Change<T> {
  readonly code: string;
  readonly before: T | undefined;
  readonly after: T | undefined;
}

const isOpen = (status: Status | undefined): boolean => status === 'open' || status === 'residual';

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

/** Compares two reviews: safeguards that opened, closed or changed, risk levels, and destination indicators. */
export function reviewDiff(earlier: Review, later: Review) {
  const statuses = ({ safeguards }: Review) => new Map(safeguards.map(({ code, status }) => [code, status] as const));
  const changed = differing(statuses(earlier), statuses(later), (a, b) => a === b);
  const isGone = ({ after }: Change<Status>): boolean => after === 'not-applicable' || after === undefined;
  return {
    open: changed.filter(({ before, after }) => isOpen(after) && !isOpen(before)),
    satisfied: changed.filter(({ after }) => after === 'satisfied'),
    gone: changed.filter(isGone),
    changed: changed.filter((change) => isOpen(change.after) && isOpen(change.before)),
    levels: differing(levelsOf(earlier), levelsOf(later), (a, b) => a === b),
    indicators: differing(
      indicatorsOf(earlier),
      indicatorsOf(later),
      (a, b) => a.value === b.value && a.referencePeriod === b.referencePeriod,
    ),
  };
}
