import type { components } from '../../../shared/api/schema.js';

export type ImpactSum = components['schemas']['ImpactView'];

export const NOTHING: ImpactSum = {
  open: 0,
  affected: 0,
  changedReturns: 0,
  suspendedApprovals: 0,
  safeguards: [],
  levels: {},
  next: null,
};

/** The answer comes in portions; their counts add up. */
export function added(sum: ImpactSum, portion: ImpactSum): ImpactSum {
  const codes = [...new Set([...sum.safeguards, ...portion.safeguards].map(({ code }) => code))].sort();
  const safeguards = codes.map((code) => {
    const [one, other] = [sum, portion].map(({ safeguards: all }) => all.find((each) => each.code === code));
    const both = (what: 'gained' | 'lost' | 'changed'): number => (one?.[what] ?? 0) + (other?.[what] ?? 0);
    return { code, gained: both('gained'), lost: both('lost'), changed: both('changed') };
  });
  const turns = [...new Set([...Object.keys(sum.levels), ...Object.keys(portion.levels)])];
  return {
    open: sum.open + portion.open,
    affected: sum.affected + portion.affected,
    changedReturns: sum.changedReturns + portion.changedReturns,
    suspendedApprovals:
      sum.suspendedApprovals === null || portion.suspendedApprovals === null ? null : sum.suspendedApprovals + portion.suspendedApprovals,
    safeguards,
    levels: Object.fromEntries(turns.map((turn) => [turn, (sum.levels[turn] ?? 0) + (portion.levels[turn] ?? 0)])),
    next: portion.next,
  };
}
