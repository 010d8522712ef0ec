import type { Facts } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** The facts of the last revision in which she agreed that the authorities of the destination are told (F-CO-09). */
export async function factsWhenAgreed(tx: Tx, returnId: string): Promise<Facts | undefined> {
  const rows = await tx.query<{ facts: Facts }[]>(
    `SELECT facts FROM return_revision WHERE return_id = $1 AND facts ->> 'shareWithOriginAuthorities' = 'yes' ORDER BY revision DESC LIMIT 1`,
    [returnId],
  );
  return rows[0]?.facts;
}

/** In base64. */
interface SealedSource {
  readonly evidenceId: string;
  readonly issuer: string | null;
  readonly document: string | null;
}

/** Issuer and reference of these records, the newest first. Not of those that somebody other than `userId` wrote in their own account. */
export function sealedSources(tx: Tx, returnId: string, evidenceIds: readonly string[], userId: string): Promise<SealedSource[]> {
  return tx.query(
    `SELECT evidence_id AS "evidenceId", issuer, document FROM evidence
      WHERE return_id = $1 AND evidence_id = ANY ($2) AND coalesce(issuer_user, $3) = $3 ORDER BY revision DESC`,
    [returnId, evidenceIds, userId],
  );
}
