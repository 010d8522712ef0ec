import { documentDigest, saltedDigest } from '@safeguard/contracts';
import type { ConfirmedSupport, DocumentPart, ListedEvidence, Salted, Statement } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import type { NewAct } from '../../case/act/act.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { ActText } from '../../vault/identity-vault/encrypted-values.js';
import { evidenceAt, rulebookOf } from './decision.queries.js';

export interface SignedParts {
  readonly statement: Salted<Statement>;
  readonly support: Salted<readonly ConfirmedSupport[]>;
}

/** Copies the support confirmations for the signature, because they can change later. */
const supportAsSigned = ({ confirmations }: CaseSnapshot): ConfirmedSupport[] =>
  confirmations.map(({ organisation, lead, services, coversFrom, coversTo }) => ({ organisation, lead, services, coversFrom, coversTo }));

/** Extracts the parts of a signature's text that go into the decision record. The same text always gives the same bytes. */
export function signedParts(vault: CaseVault, actId: string, { reasons = '', answers = [], support = [] }: ActText): SignedParts {
  const salted = <T>(part: keyof SignedParts, value: T): Salted<T> => ({ salt: vault.commitment(`signed ${part}`, actId), value });
  return {
    statement: salted('statement', { reasons, answers: answers.map(({ code, text }) => ({ code, text })) }),
    support: salted('support', support),
  };
}

/** Returns the evidence that was on file at a revision. Evidence records never change, so the signature stores no copy of them. */
export const listEvidence = (tx: Tx, returnId: string, revision: number): Promise<ListedEvidence[]> => evidenceAt(tx, returnId, revision);

export const signedEvidence = (vault: CaseVault, actId: string, value: readonly ListedEvidence[]): Salted<readonly ListedEvidence[]> => ({
  salt: vault.commitment('signed evidence', actId),
  value,
});

interface Signing extends Statement {
  readonly attempt: number;
  /** Whether this is the last signature that the approval requires. */
  readonly approves: boolean;
  readonly returnDecision?: ActText['returnDecision'];
  /** The decision document, if this signature completes the decision. */
  readonly parts: readonly DocumentPart[] | undefined;
}

/**
 * Builds a signature's encrypted text and its audit log entry. The entry holds what was signed, and digests for checking a decision record.
 */
export async function signedAct(
  tx: Tx,
  snapshot: CaseSnapshot,
  vault: CaseVault,
  { attempt, reasons, answers, approves, returnDecision, parts }: Signing,
): Promise<Pick<NewAct, 'actId' | 'reasons' | 'text' | 'vault' | 'logged'>> {
  const actId = newId();
  const text = { answers: answers.length === 0 ? undefined : answers, support: supportAsSigned(snapshot), returnDecision };
  const { statement, support } = signedParts(vault, actId, { reasons, ...text });
  const { reviewId = null, outcomeDigest = null } = snapshot.review ?? {};
  const rulebook = reviewId === null ? undefined : await rulebookOf(tx, reviewId);
  const signed = { attempt, reviewId, outcomeDigest, answered: answers.map(({ code }) => code), approves };
  const evidence = signedEvidence(vault, actId, await evidenceAt(tx, snapshot.returnId, snapshot.revision));
  const digests = {
    statement: saltedDigest(statement),
    support: saltedDigest(support),
    evidence: saltedDigest(evidence),
    document: parts && documentDigest(parts),
    rulebook,
  };
  return { actId, reasons, text, vault, logged: { signed, digests } };
}
