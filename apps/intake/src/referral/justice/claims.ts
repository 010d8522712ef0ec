import type { ClaimRoute, ClaimState } from '@safeguard/contracts';
import { recordsOf } from '../file/referral-file.js';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';
import type { ArrangementsAbroad } from './justice-records.js';

/** What may be recorded next. `paid` follows from payments, and a second `awarded` amends the amount, for example with interest. */
export const NEXT_STATES: Readonly<Record<ClaimState, readonly ClaimState[]>> = {
  considered: ['lodged', 'waived', 'time-barred'],
  lodged: ['awarded', 'dismissed', 'dismissed-final', 'waived', 'time-barred'],
  awarded: ['awarded', 'appealed', 'unrecoverable', 'waived'],
  dismissed: ['appealed', 'dismissed-final'],
  appealed: ['awarded', 'dismissed', 'dismissed-final', 'waived'],
  paid: [],
  'dismissed-final': [],
  waived: [],
  'time-barred': [],
  unrecoverable: [],
};

export interface Claim {
  readonly claimId: string;
  readonly route: ClaimRoute;
  readonly country: string;
  readonly currency: string;
  /** Null if the lawyer does not know it. */
  readonly limitationDate: string | null;
  readonly state: ClaimState;
  readonly isFinal: boolean;
  readonly amountClaimed: number | null;
  /** Null before an award, and after it was overturned. */
  readonly amountAwarded: number | null;
  readonly amountPaid: number;
  readonly outstanding: number;
  readonly abroad: ArrangementsAbroad;
  readonly continuesAbroad: boolean;
  readonly recordedAt: Date;
  readonly lodgedOn: string | null;
  readonly awardedOn: string | null;
  readonly payments: readonly { readonly recordId: string; readonly amount: number; readonly paidOn: string }[];
  readonly changes: readonly ReferralRecord<'claim-state'>[];
}

const NOT_ARRANGED: ArrangementsAbroad = { representative: false, powerOfAttorney: false, safeContact: false, paymentRoute: false };

function claimOf(file: ReferralFile, { recordId: claimId, facts, recordedAt }: ReferralRecord<'claim'>): Claim {
  const own = <R extends { readonly facts: { readonly claimId: string } }>(records: readonly R[]): R[] =>
    records.filter((record) => record.facts.claimId === claimId);
  const changes = own(recordsOf(file, 'claim-state'));
  const details = [facts, ...own(recordsOf(file, 'claim-details')).map((record) => record.facts)];
  const limitationDate = details.findLast((each) => each.limitationDate !== undefined)?.limitationDate ?? 'unknown';
  const lodging = changes.filter((change) => change.facts.state === 'lodged');
  const claimed = [
    ...own(recordsOf(file, 'claim-details')).map((record) => ({ record, amount: record.facts.amountClaimed })),
    ...lodging.map((record) => ({ record, amount: record.facts.amount })),
  ]
    .sort((a, b) => a.record.position - b.record.position)
    .findLast(({ amount }) => amount !== undefined);
  const ruling = changes.findLast((change) => ['awarded', 'dismissed', 'dismissed-final'].includes(change.facts.state))?.facts;
  const award = ruling?.state === 'awarded' ? ruling : undefined;
  const payments = own(recordsOf(file, 'claim-payment')).map(({ recordId, facts: { amount, paidOn } }) => ({ recordId, amount, paidOn }));
  const amountPaid = payments.reduce((sum, { amount }) => sum + amount, 0);
  const outstanding = Math.max(0, (award?.amount ?? 0) - amountPaid);
  const recorded = changes.at(-1)?.facts.state ?? 'considered';
  // An appeal may still raise an award that was paid in full.
  const state = award !== undefined && outstanding === 0 && recorded !== 'appealed' ? 'paid' : recorded;
  const { representative, powerOfAttorney, safeContact, paymentRoute } = own(recordsOf(file, 'claim-abroad')).at(-1)?.facts ?? NOT_ARRANGED;
  return {
    claimId,
    route: facts.route,
    country: facts.country,
    currency: facts.currency,
    limitationDate: limitationDate === 'unknown' ? null : limitationDate,
    state,
    isFinal: NEXT_STATES[state].length === 0,
    amountClaimed: claimed?.amount ?? facts.amountClaimed ?? null,
    amountAwarded: award?.amount ?? null,
    amountPaid,
    outstanding,
    abroad: { representative, powerOfAttorney, safeContact, paymentRoute },
    continuesAbroad: representative && powerOfAttorney && safeContact && paymentRoute,
    recordedAt,
    lodgedOn: lodging.at(-1)?.facts.on ?? null,
    awardedOn: award?.on ?? null,
    payments,
    changes,
  };
}

/** The claims of a file as they stand, oldest first. */
export const claimsOf = (file: ReferralFile): Claim[] => recordsOf(file, 'claim').map((record) => claimOf(file, record));

/** F-LP-10: from the claims, or without any from the lawyer's latest finding. */
export function remedyStatusOf(file: ReferralFile): string | undefined {
  const claims = claimsOf(file);
  if (claims.length === 0) return recordsOf(file, 'legal-advice').findLast(({ facts }) => facts.remedyFinding)?.facts.remedyFinding;
  const open = claims.filter(({ isFinal }) => !isFinal);
  if (open.some(({ state, continuesAbroad }) => state !== 'considered' && !continuesAbroad)) return 'claim-pending';
  if (open.some(({ state }) => state === 'considered')) return 'undecided';
  if (open.length > 0) return 'continues-from-abroad';
  return claims.every(({ state }) => state === 'waived') ? 'waived' : 'concluded';
}
