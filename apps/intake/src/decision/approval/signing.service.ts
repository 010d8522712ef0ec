import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import type { GuardObstacle } from '../../case/clearance/guard-table.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import type { DerivedState } from '../../case/state/return-state.js';
import { dueAt } from '../../case/time/timers.js';
import { approvalObstacles } from './approval-obstacles.js';
import { coolingOffObstacles, missingConsentObstacles } from '../../case/approval-rules/cooling-off.js';
import type { ConsentObstacle } from '../../case/approval-rules/cooling-off.js';
import { consentStatus, signingFacts } from './decision.queries.js';
import type { ConsentStatus } from './decision.queries.js';
import type { SigningStep } from '../../case/approval-rules/required-signatures.js';

/** Returns every condition that blocks this caller's signature, except the freshness check with the peer services (G-10). */
export async function obstaclesToSigning(
  tx: Tx,
  { userId, roles }: Caller,
  snapshot: CaseSnapshot,
  { clearance }: DerivedState,
  step: SigningStep,
  now: Date,
): Promise<GuardObstacle[]> {
  const facts = await signingFacts(tx, snapshot.returnId, step, userId);
  const noteAuthors = step === 'first' ? facts.noteAuthors : [];
  const signing = { ...facts, userId, roles, step, noteAuthors, consent: obstaclesOfConsent(snapshot, facts, now) };
  return approvalObstacles(snapshot, clearance, signing, now);
}

/**
 * Returns the blocking conditions that follow from the persons' consent statements on any of their cases. These are informed consent
 * (SG-23) for a voluntary return, and the cooling-off period (T-09) for a forced one.
 */
export async function consentObstacles(tx: Tx, snapshot: CaseSnapshot, now: Date): Promise<ConsentObstacle[]> {
  return obstaclesOfConsent(snapshot, await consentStatus(tx, snapshot.returnId), now);
}

const obstaclesOfConsent = (snapshot: CaseSnapshot, status: ConsentStatus, now: Date): ConsentObstacle[] => [
  ...missingConsentObstacles(snapshot, status.isConsentMissing),
  ...coolingOffObstacles(snapshot, status.consentWithdrawnAt, now),
];

/** Returns the end of the cooling-off period after withdrawn consent (T-09), or null if none is running. */
export async function coolingOffEnd(tx: Tx, snapshot: CaseSnapshot, now: Date): Promise<Date | null> {
  const { consentWithdrawnAt: withdrawnAt } = await consentStatus(tx, snapshot.returnId);
  return withdrawnAt === null || coolingOffObstacles(snapshot, withdrawnAt, now).length === 0 ? null : dueAt('T-09', withdrawnAt);
}
