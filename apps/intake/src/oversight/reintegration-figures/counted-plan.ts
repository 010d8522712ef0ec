import type { GOAL_RESULTS, PLAN_ENDINGS, PLAN_FUNDERS } from '@safeguard/contracts';

export const INDEX_CHANGES = ['higher', 'same', 'lower', 'unmeasured'] as const;

export interface Funder {
  readonly kind: (typeof PLAN_FUNDERS)[number];
  /** The authority's organisation, or the donor's id. */
  readonly id: string;
}

export interface CountedPayment {
  readonly funder: Funder;
  readonly service: string;
  readonly currency: string;
  /** In minor units. */
  readonly amount: number;
  readonly paidOn: string;
}

/** The data of one plan that the figures need. Days are `YYYY-MM-DD`. */
export interface CountedPlan {
  /** Shared by the plans of one case. */
  readonly caseId: string;
  readonly partner: string;
  readonly destination: string | null;
  readonly people: number;
  readonly openedOn: string;
  readonly ended: { readonly on: string; readonly as: (typeof PLAN_ENDINGS)[number] } | null;
  readonly goals: readonly (typeof GOAL_RESULTS)[number][];
  /** The funders that have a budget line. */
  readonly funders: readonly Funder[];
  readonly payments: readonly CountedPayment[];
  /** Null if fewer than two visits have an index. */
  readonly index: { readonly first: number; readonly latest: number } | null;
  readonly harm: boolean;
}

/** Both days are included. */
export interface Period {
  readonly from: string;
  readonly to: string;
}

export const isWithin = (day: string, { from, to }: Period): boolean => from <= day && day <= to;

export const paymentsIn = (plan: CountedPlan, period: Period): CountedPayment[] =>
  plan.payments.filter(({ paidOn }) => isWithin(paidOn, period));

export const fundersOf = (plans: readonly CountedPlan[]): Funder[] => [
  ...new Map(plans.flatMap(({ funders }) => funders.map((funder) => [funder.id, funder] as const))).values(),
];

/** The plans that have a budget line of this funder, with only that funder's payments. */
export const fundedBy = (plans: readonly CountedPlan[], funderId: string): CountedPlan[] =>
  plans
    .filter(({ funders }) => funders.some(({ id }) => id === funderId))
    .map((plan) => ({ ...plan, payments: plan.payments.filter(({ funder }) => funder.id === funderId) }));

/** Adds the funders' names and sorts by them. An authority's name is its organisation id. */
export const withNames = <F extends Funder>(funders: readonly F[], donors: ReadonlyMap<string, string>): (F & { name: string })[] =>
  funders
    .map((funder) => ({ ...funder, name: donors.get(funder.id) ?? funder.id }))
    .toSorted((one, other) => one.name.localeCompare(other.name));
