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

/** Everything that stands between this caller's signature and an approval, but for the live answers (G-10). */
export async function obstaclesToSigning(
  tx: Tx,
  { userId, roles }: Caller,
  standing: CaseSnapshot,
  { clearance }: DerivedState,
  step: SigningStep,
  now: Date,
): Promise<GuardObstacle[]> {
  const facts = await signingFacts(tx, standing.returnId, step, userId);
  const noteAuthors = step === 'first' ? facts.noteAuthors : [];
  const signing = { ...facts, userId, roles, step, noteAuthors, consent: obstaclesOfConsent(standing, facts, now) };
  return approvalObstacles(standing, clearance, signing, now);
}

/** What the persons' own words say against the return, on whichever of their files: SG-23 for an own wish, T-09 for an enforced one. */
export async function consentObstacles(tx: Tx, standing: CaseSnapshot, now: Date): Promise<ConsentObstacle[]> {
  return obstaclesOfConsent(standing, await consentStatus(tx, standing.returnId), now);
}

const obstaclesOfConsent = (standing: CaseSnapshot, status: ConsentStatus, now: Date): ConsentObstacle[] => [
  ...missingConsentObstacles(standing, status.isConsentMissing),
  ...coolingOffObstacles(standing, status.consentWithdrawnAt, now),
];

/** T-09: when the cooling-off after a consent that was taken back ends; null: none runs. */
export async function coolingOffEnd(tx: Tx, standing: CaseSnapshot, now: Date): Promise<Date | null> {
  const { consentWithdrawnAt: withdrawnAt } = await consentStatus(tx, standing.returnId);
  return withdrawnAt === null || coolingOffObstacles(standing, withdrawnAt, now).length === 0 ? null : dueAt('T-09', withdrawnAt);
}
