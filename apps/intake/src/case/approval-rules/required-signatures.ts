import type { OverallLevel, Role } from '@safeguard/contracts';
import { matches, PROCESS_RULES } from '../../person/rules/process-rules.js';

/** What the number and rank of signatures follow from (docs/concepts/decisions.md, G-01). */
export interface DecisionWeight {
  readonly level: OverallLevel;
  /** Age in doubt counts as a child. */
  readonly child: boolean;
  /** A safeguard of the case stands lifted (L1). */
  readonly lifted: boolean;
  /** It was refused once: a corrected spelling opens the case again, and whoever refused can call that a mistake. */
  readonly refused: boolean;
  /** The return is voluntary, but the person is detained or protected by an interim measure. */
  readonly constrained: boolean;
  /** Evidence is unverified, and this installation requires a second signature for that. */
  readonly unverified: boolean;
}

export interface RequiredSignatures {
  readonly first: readonly Role[];
  /** Empty: one signature is enough. */
  readonly second: readonly Role[];
}

const OFFICERS: readonly Role[] = ['officer', 'senior-officer'];

/** Who must sign an approval, by the table in `rules/process.yaml`. SQL counterpart: `account_signature_obstacles`. */
export function requiredSignatures(weight: DecisionWeight): RequiredSignatures {
  const row = PROCESS_RULES.signatures.find((each) => matches(each.for, weight));
  if (row === undefined) throw new Error(`no signature rule for level ${weight.level}`);
  return { first: row.first, second: row.second };
}

export type SigningStep = 'first' | 'second' | 'reconfirmation';

/** Who may sign at a step; an approval that took two signatures is confirmed again by whoever may give the second. */
export function entitledTo(step: SigningStep, weight: DecisionWeight): readonly Role[] {
  const { first, second } = requiredSignatures(weight);
  if (step === 'reconfirmation') return second.length > 0 ? second : OFFICERS;
  return step === 'first' ? first : second;
}

export type SignatureRefusal = 'role-not-entitled' | 'same-person' | 'assessor-decides' | 'resolver-decides' | 'freer-decides';

export interface Signing {
  readonly userId: string;
  readonly roles: readonly string[];
}

/** Who stood on another side of the case: a senior officer does not act twice on one case (docs/concepts/data-protection.md). */
export interface OtherSides {
  /** Accounts behind EV-01: who judged the danger does not also decide. */
  readonly assessors: readonly string[];
  /** Accounts that put an objection to this return aside. */
  readonly resolvers: readonly string[];
  /** Accounts that ended a stop or a suspension, lifted a safeguard of this revision, took a finding back, or re-opened a refused case. */
  readonly freers: readonly string[];
}

/**
 * Why this person may not give this signature (separation of duties, docs/concepts/data-protection.md). `assessors` are the accounts
 * behind EV-01: who judged the danger does not also decide on the return; nor does who put an objection to it aside, ended a halt of
 * it, lifted a safeguard, took a finding back or re-opened it after a refusal.
 */
export function signatureRefusals(
  signer: Signing,
  step: 'first' | 'second',
  weight: DecisionWeight,
  others: OtherSides & { readonly signedBy: readonly string[] },
): SignatureRefusal[] {
  const refusals: SignatureRefusal[] = [];
  if (!entitledTo(step, weight).some((role) => signer.roles.includes(role))) refusals.push('role-not-entitled');
  if (others.signedBy.includes(signer.userId)) refusals.push('same-person');
  if (others.assessors.includes(signer.userId)) refusals.push('assessor-decides');
  if (others.resolvers.includes(signer.userId)) refusals.push('resolver-decides');
  if (others.freers.includes(signer.userId)) refusals.push('freer-decides');
  return refusals;
}
