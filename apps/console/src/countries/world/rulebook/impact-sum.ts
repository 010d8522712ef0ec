import type { components } from '../../../shared/api/schema.js';

export type ImpactSum = components['schemas']['ImpactView'];

export const EMPTY_IMPACT: ImpactSum = {
  open: 0,
  affected: 0,
  changedReturns: 0,
  suspendedApprovals: 0,
  safeguards: [],
  levels: {},
  next: null,
};

/** Adds one page's counts to the running total, because the response is paginated. */
export function addImpact(sum: ImpactSum, page: ImpactSum): ImpactSum {
  const codes = [...new Set([...sum.safeguards, ...page.safeguards].map(({ code }) => code))].sort();
  const safeguards = codes.map((code) => {
    const [one, other] = [sum, page].map(({ safeguards: all }) => all.find((each) => each.code === code));
    const both = (what: 'gained' | 'lost' | 'changed'): number => (one?.[what] ?? 0) + (other?.[what] ?? 0);
    return { code, gained: both('gained'), lost: both('lost'), changed: both('changed') };
  });
  const transitions = [...new Set([...Object.keys(sum.levels), ...Object.keys(page.levels)])];
  return {
    open: sum.open + page.open,
    affected: sum.affected + page.affected,
    changedReturns: sum.changedReturns + page.changedReturns,
    suspendedApprovals:
      sum.suspendedApprovals === null || page.suspendedApprovals === null ? null : sum.suspendedApprovals + page.suspendedApprovals,
    safeguards,
    levels: Object.fromEntries(
      transitions.map((transition) => [transition, (sum.levels[transition] ?? 0) + (page.levels[transition] ?? 0)]),
    ),
    next: page.next,
  };
}
