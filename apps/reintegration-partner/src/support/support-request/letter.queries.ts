import { LetterDue, messageOf } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { IS_LIVE_OR_INTERIM } from './support-case.js';
import type { LetterKind, LetterNews } from './support-case.js';

export const letterDue = (letterId: string): LetterDue => messageOf(LetterDue, { letterId });

export interface LetterOptions {
  /** Whether to write the letter during a pause too. It then says only that the request is paused. */
  readonly despitePause?: boolean;
  readonly news?: LetterNews;
}

/**
 * Inserts a letter for each offer that can be replied to by link and whose partner has an address, and returns their ids. A link is valid
 * for two weeks, and a confirmation's link for as long as confirmations can be given in advance. A provisional, withheld or paused request
 * is not mailed.
 */
export async function insertLetters(
  tx: Tx,
  offerIds: readonly string[],
  kind: LetterKind,
  at: Date,
  options: LetterOptions = {},
): Promise<string[]> {
  if (offerIds.length === 0) return [];
  const letters = await tx.query<{ letterId: string }[]>(
    `INSERT INTO letter (letter_id, offer_id, kind, offered_at, news, expires_at)
     SELECT gen_random_uuid(), o.offer_id, $2, o.offered_at, $5, $3::timestamptz + CASE $2 WHEN 'kept' THEN interval '120 days' ELSE interval '14 days' END
     FROM offer o JOIN partner p USING (partner_id) JOIN support_request r USING (support_request_id)
     WHERE o.offer_id = ANY ($1) AND p.contact_email IS NOT NULL AND (o.pause IS NULL OR ($4 AND o.pause = 'shown')) AND CASE $2 WHEN 'kept'
       THEN EXISTS (SELECT FROM confirmation k WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND ${IS_LIVE_OR_INTERIM})
       ELSE o.state IN ('open', 'silent') AND NOT r.provisional AND ($4 OR NOT o.withheld) END
     RETURNING letter_id AS "letterId"`,
    [offerIds, kind, at, options.despitePause === true, options.news ?? null],
  );
  return letters.map(({ letterId }) => letterId);
}

/** Writes to a partner's new address about every open offer, and every case in which it may have to raise an alarm. */
export async function insertLettersForNewAddress(tx: Tx, partnerId: string, at: Date): Promise<string[]> {
  const offers = await tx.query<{ offerId: string }[]>(
    `SELECT o.offer_id AS "offerId" FROM offer o JOIN support_case c USING (case_ref)
     WHERE o.partner_id = $1 AND c.phase NOT IN ('refused', 'withdrawn')`,
    [partnerId],
  );
  const ids = offers.map(({ offerId }) => offerId);
  return [...(await insertLetters(tx, ids, 'offer', at)), ...(await insertLetters(tx, ids, 'kept', at))];
}
