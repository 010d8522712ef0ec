import { Injectable } from '@nestjs/common';
import { isAllowed } from '@safeguard/identity';
import type { Act, Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import { notFound } from '../case/act/roles-on-case.service.js';
import { IdentityVault } from '../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../vault/identity-vault/identity-vault.service.js';
import { planVersion } from './plan-version.js';
import type { PlanAnswerView } from './plan.dto.js';
import { hasArrived } from './plan.js';
import type { ArrivedCase, Plan, PlanCase, Side } from './plan.js';
import { findCases, findPlans, insert, lockCase } from './plan.queries.js';
import { RETRACTION_REFUSALS } from './retraction.js';
import type { RetractionRefusal } from './retraction.js';

export const invalid = (pointer: string, rule: string, detail: string): FieldProblems => invalidField(pointer, rule, detail);
export const noSuch = (record: string): Problem => new Problem('not-found', 404, `This plan has no such ${record}, or it was retracted.`);
export function refused(refusal: RetractionRefusal): Problem {
  const { slug, status, detail } = RETRACTION_REFUSALS[refusal];
  return new Problem(slug, status, detail);
}
export const isCoordinator = ({ roles }: Caller): boolean => isAllowed(roles, 'plan.approve');

export function requireSharingConsent({ isShared }: PlanCase): void {
  if (!isShared)
    throw new Problem('text-closed', 409, 'The person does not consent to sharing with you, so goals, receipts and other text are closed.');
}

/** Throws `revision-changed` (412) if the caller names a version of the plan that is not the current one. */
export function refuseOutdated(of: ArrivedCase, plan: Plan, read: number | undefined): void {
  if (read !== undefined && read !== planVersion(of, plan))
    throw new Problem('revision-changed', 412, 'The plan has changed since you read it. Read it again, then resend.');
}

/** Returns the case, or throws 404 `not-found` unless the caller is on one of these sides. */
export async function requireVisiblePlanCase(tx: Tx, caseRef: string, sides: readonly Side[]): Promise<PlanCase & { readonly side: Side }> {
  const [found] = await findCases(tx, [caseRef]);
  const side = sides.find((each) => found?.sides.includes(each));
  if (found === undefined || side === undefined) throw notFound();
  return { ...found, side };
}

export function requireArrived(of: PlanCase): ArrivedCase {
  if (of.isErased) throw new Problem('case-ended', 409, 'The case file has been erased.');
  if (!hasArrived(of))
    throw new Problem('not-arrived', 409, 'A plan begins after the arrival. The lead partner must confirm the arrival first.');
  return of;
}

export interface PlanContext {
  readonly tx: Tx;
  readonly of: ArrivedCase;
  readonly plans: readonly Plan[];
  readonly vault: CaseVault;
  readonly now: Date;
  /** The columns that say who added a record, and when. */
  readonly recorded: { readonly recordedBy: string; readonly recordedAt: Date };
}

interface PlanActResult {
  readonly recordIds: readonly string[];
  /** The detail for the audit entry. It may contain only codes. */
  readonly detail: { readonly act: string } & Readonly<Record<string, unknown>>;
  readonly alerts?: readonly object[];
}

/** Runs every change to a case's plans: it loads the key, then locks, acts and audits in one transaction. It changes no case state. */
@Injectable()
export class PlanActService {
  constructor(
    private readonly transactions: Transactions,
    private readonly vault: IdentityVault,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  asAuthority(
    caller: Caller,
    caseRef: string,
    action: Act,
    work: (context: PlanContext) => Promise<PlanActResult>,
  ): Promise<PlanAnswerView> {
    return this.perform(caller, caseRef, { action, side: 'authority' }, work);
  }

  /** Runs a change as the partner. The first record creates the partner's plan. */
  asPartner(
    caller: Caller,
    caseRef: string,
    action: Act,
    work: (plan: Plan, context: PlanContext) => Promise<PlanActResult>,
    { withPayments = true } = {},
  ): Promise<PlanAnswerView> {
    return this.perform(caller, caseRef, { action, side: 'partner', withPayments }, async (context) =>
      work(context.plans[0] ?? (await this.open(caller.organisation, context)), context),
    );
  }

  private async open(organisation: string, { tx, of, now }: PlanContext): Promise<Plan> {
    const { returnId, authority, country, people, arrivedOn } = of;
    const key = { planId: newId(), returnId, organisation };
    await insert(tx, 'plan', { ...key, authority, country, people, arrivedOn, openedAt: now });
    return {
      ...key,
      isEnded: false,
      firstIndex: null,
      latestIndex: null,
      goals: [],
      lines: [],
      payments: [],
      claims: [],
      surveys: [],
      fundingRequests: [],
      report: null,
    };
  }

  private async perform(
    caller: Caller,
    caseRef: string,
    { action, side, withPayments = true }: { readonly action: Act; readonly side: Side; readonly withPayments?: boolean },
    work: (context: PlanContext) => Promise<PlanActResult>,
  ): Promise<PlanAnswerView> {
    const loadCase = async (tx: Tx): Promise<ArrivedCase> => requireArrived(await requireVisiblePlanCase(tx, caseRef, [side]));
    const { returnId } = await this.transactions.run(caller, loadCase);
    const vault = await this.vault.vaultOf(returnId);
    return this.transactions.answer(caller, async (tx) => {
      await lockCase(tx, returnId);
      const of = await loadCase(tx);
      const plans = await findPlans(tx, [returnId], withPayments);
      const now = this.clock.now();
      const recorded = { recordedBy: caller.userId, recordedAt: now };
      const { recordIds, detail, alerts = [] } = await work({ tx, of, plans, vault, now, recorded });
      await recordAudit(tx, { action, caller, subject: caseRef, detail: { ...detail, recordIds } }, now);
      await this.outbox.add(tx, alerts);
      return { recordIds };
    });
  }
}
