import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';

type Schemas = components['schemas'];
export type CasePlans = Schemas['CasePlansView'];
export type Plan = Schemas['PlanView'];
export type BudgetLine = Schemas['BudgetLineView'];
export type Payment = Schemas['PlanPaymentView'];
export type Claim = Schemas['PlanClaimView'];

export interface PlanProps {
  readonly of: CasePlans;
  readonly plan: Plan;
}

/**
 * The plan is created shortly after an arrival is confirmed, so fetching it is retried. Every read is logged, so there are only a few
 * attempts.
 */
const ATTEMPTS = 5;
const ATTEMPT_MS = 2_000;

export const usePlans = (caseRef: string, expectsArrival = false) =>
  api.useQuery(
    'get',
    '/api/returns/{caseRef}/plan',
    { params: { path: { caseRef } } },
    {
      gcTime: 0,
      refetchInterval: ({ state }) => expectsArrival && state.data?.arrivedOn === null && state.dataUpdateCount < ATTEMPTS && ATTEMPT_MS,
    },
  );
