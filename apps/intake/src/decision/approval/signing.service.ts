import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import type { GuardObstacle } from '../../case/clearance/guard-table.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import type { DerivedState } from '../../case/state/return-state.js';
import { dueAt } from '../../case/time/timers.js';
import { approvalObstacles } from './approval-obstacles.js';
import { coolingOffObstacles, missingConsentObstacles } from '../../case/approval-rules/cooling-off.js';
import type { ConsentObstacle } from '../../case/approval-rules/cooling-off.js';
import { consentWithdrawnAt, freersOf, isConsentMissing, isOnOtherSide, issuersOf, resolversOf } from './decision.queries.js';
import type { SigningStep } from '../../case/approval-rules/required-signatures.js';

/** Everything that stands between this caller's signature and an approval, but for the live answers (G-10). */
export async function obstaclesToSigning(
  tx: Tx,
  { userId, roles }: Caller,
  standing: CaseSnapshot,
  { clearance }: DerivedState,
  step: SigningStep,
  now: Date,
): Promise<GuardObstacle[]> {
  const { returnId } = standing;
  const signing = {
    userId,
    roles,
    step,
    assessors: await issuersOf(tx, returnId, 'EV-01'),
    resolvers: await resolversOf(tx, returnId),
    freers: await freersOf(tx, returnId),
    noteAuthors: step === 'first' ? await issuersOf(tx, returnId, 'EV-34') : [],
    hasConflictingRole: await isOnOtherSide(tx, returnId, step, userId),
    consent: await consentObstacles(tx, standing, now),
  };
  return approvalObstacles(standing, clearance, signing, now);
}

/** What the persons' own words say against the return, on whichever of their files: SG-23 for an own wish, T-09 for an enforced one. */
export async function consentObstacles(tx: Tx, standing: CaseSnapshot, now: Date): Promise<ConsentObstacle[]> {
  return [
    ...missingConsentObstacles(standing, await isConsentMissing(tx, standing.returnId)),
    ...coolingOffObstacles(standing, await consentWithdrawnAt(tx, standing.returnId), now),
  ];
}

/** T-09: when the cooling-off after a consent that was taken back ends; null: none runs. */
export async function coolingOffEnd(tx: Tx, standing: CaseSnapshot, now: Date): Promise<Date | null> {
  const withdrawnAt = await consentWithdrawnAt(tx, standing.returnId);
  return withdrawnAt === null || coolingOffObstacles(standing, withdrawnAt, now).length === 0 ? null : dueAt('T-09', withdrawnAt);
}
