import { PLAN_ENDINGS } from '@safeguard/contracts';
import { isSmall, partsOf, roundedUp, shareOf } from '@safeguard/platform';
import { fundedBy, fundersOf, INDEX_CHANGES, isWithin } from './counted-plan.js';
import type { CountedPlan, Funder, Period } from './counted-plan.js';
import { changeOf, countHarmed, meansOf, peopleOn, spendingOf, sumOf, tally } from './exact-figures.js';
import type { Cell, OutcomeFigures, Row, Spending } from './exact-figures.js';

/** The minimum number of cases for publishing an amount or a mean. */
const LEAST_CASES = 5;
const DESTINATION_MEAN_STEP = 5;
const PLAN_RESULTS = ['all-achieved', 'some-achieved', 'none-achieved', 'no-goals'] as const;

export interface FunderFigures extends Funder {
  /** Rounded up to a multiple of five. */
  readonly peopleAtMost: number;
  readonly spending: readonly Spending[];
}

/**
 * One partner's yearly figures for its donors. Outcomes are given only for the whole organisation: funders share plans, so the difference
 * between two funders' outcomes could describe one person. Only payments, which each have one funder, are broken down by funder.
 */
export interface DonorFigures {
  readonly peopleAtMost: number;
  /** The number of plans that ended in the year. `endings`, `goals` and `outcome` describe these plans. */
  readonly ended: number | null;
  readonly endings: readonly Row[];
  /** Counts plans, not goals, because five goals could belong to one person. */
  readonly goals: readonly Row[];
  readonly outcome: OutcomeFigures;
  readonly funders: readonly FunderFigures[];
}

/**
 * Figures for one destination on the cases whose plan ended in a year. Counts are rounded up to a multiple of five, and means to the
 * nearest multiple of five, because a reader could subtract a partner's donor version.
 */
export interface DestinationFigures {
  readonly country: string;
  readonly endedAtMost: number;
  /** This field and the following fields are null if fewer than five plans ended. */
  readonly completedAtMost: number | null;
  readonly meanFirst: number | null;
  readonly meanLatest: number | null;
  readonly harmAtMost: number | null;
}

export const periodOf = (year: number): Period => ({ from: `${String(year)}-01-01`, to: `${String(year)}-12-31` });

const endedIn = (plans: readonly CountedPlan[], period: Period): CountedPlan[] =>
  plans.filter(({ ended }) => ended !== null && isWithin(ended.on, period));

function suppressed(codes: readonly string[], values: readonly string[]): Row[] {
  const { counts } = partsOf(tally(codes, values).map(({ count }) => count));
  return codes.map((code, at) => ({ code, count: counts[at] ?? null }));
}

function goalResultOf({ goals }: CountedPlan): (typeof PLAN_RESULTS)[number] {
  if (goals.length === 0) return 'no-goals';
  if (goals.every((state) => state === 'achieved')) return 'all-achieved';
  return goals.some((state) => state === 'achieved' || state === 'partly') ? 'some-achieved' : 'none-achieved';
}

/**
 * Merges small cells into `other` until it covers five cases. Blanking a cell is not enough, because a funder could derive it from its own
 * total.
 */
function mergeSmall(cells: readonly Cell[]): readonly Cell[] {
  const merged: Cell[] = [];
  const casesOfMerged = (): Set<string> => new Set(merged.flatMap(({ cases }) => [...cases]));
  for (const cell of cells.toSorted((one, other) => one.cases.size - other.cases.size)) {
    if (isSmall(cell.cases.size) || isSmall(casesOfMerged().size)) merged.push(cell);
  }
  if (merged.length === 0) return cells;
  const other = { code: 'other', amount: sumOf(merged.map(({ amount }) => amount)), cases: casesOfMerged() };
  return isSmall(other.cases.size) ? [] : [...cells.filter((cell) => !merged.includes(cell)), other];
}

/** Computes the donor figures from one partner's plans that ran or had a payment in the year. */
export function donorFigures(plans: readonly CountedPlan[], year: number): DonorFigures {
  const period = periodOf(year);
  const ended = endedIn(plans, period);
  const harm = shareOf(countHarmed(ended), ended.length);
  const endings = ended.flatMap((plan) => plan.ended?.as ?? []);
  return {
    peopleAtMost: roundedUp(peopleOn(plans)),
    ended: harm.total,
    endings: suppressed(PLAN_ENDINGS, endings),
    goals: suppressed(PLAN_RESULTS, ended.map(goalResultOf)),
    outcome: { changes: suppressed(INDEX_CHANGES, ended.map(changeOf)), ...meansOf(ended, LEAST_CASES), harm: harm.count },
    funders: fundersOf(plans).map((funder) => {
      const funded = fundedBy(plans, funder.id);
      return { ...funder, peopleAtMost: roundedUp(peopleOn(funded)), spending: spendingOf(funded, period, mergeSmall) };
    }),
  };
}

/** Returns the figures in order of country code. If a case has several plans, the last one in `plans` counts. */
export function destinationFigures(plans: readonly CountedPlan[], year: number): DestinationFigures[] {
  const ended = [...new Map(endedIn(plans, periodOf(year)).map((plan) => [plan.caseId, plan])).values()];
  return [...new Set(ended.flatMap(({ destination }) => destination ?? []))].toSorted().map((country) => {
    const there = ended.filter(({ destination }) => destination === country);
    const atMost = (count: number): number | null => (isSmall(there.length) ? null : roundedUp(count));
    return {
      country,
      endedAtMost: roundedUp(there.length),
      completedAtMost: atMost(there.filter((plan) => plan.ended?.as === 'completed').length),
      ...meansOf(there, LEAST_CASES, DESTINATION_MEAN_STEP),
      harmAtMost: atMost(countHarmed(there)),
    };
  });
}

/** A year is counted on 1 February, because December's receipts and reports are often entered in January. */
export const lastCountedYear = (now: Date): number => now.getUTCFullYear() - (now.getUTCMonth() === 0 ? 2 : 1);
export const nextCountOn = (now: Date): string => `${String(lastCountedYear(now) + 2)}-02-01`;
