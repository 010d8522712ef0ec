import { LetterDue, messageOf } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { HELD } from './support-case.js';
import type { LetterKind, LetterNews } from './support-case.js';

export const letterDue = (letterId: string): LetterDue => messageOf(LetterDue, { letterId });

export interface LetterOptions {
  /** Written also during a pause. It then says only that the request is paused. */
  readonly despitePause?: boolean;
  readonly news?: LetterNews;
}

/**
 * One letter for each offer that can be answered by it and whose partner can be written to; answers their ids. Its link is good for
 * two weeks, that of a promise for as long as promises are made ahead. A provisional, withheld or paused request is not mailed.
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
       THEN EXISTS (SELECT FROM confirmation k WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND ${HELD})
       ELSE o.state IN ('open', 'silent') AND NOT r.provisional AND ($4 OR NOT o.withheld) END
     RETURNING letter_id AS "letterId"`,
    [offerIds, kind, at, options.despitePause === true, options.news ?? null],
  );
  return letters.map(({ letterId }) => letterId);
}

/** For a partner with a new address: a letter for everything it is asked, and for everybody it may have to raise the alarm about. */
export async function writeAnew(tx: Tx, partnerId: string, at: Date): Promise<string[]> {
  const offers = await tx.query<{ offerId: string }[]>(
    `SELECT o.offer_id AS "offerId" FROM offer o JOIN support_case c USING (case_ref)
     WHERE o.partner_id = $1 AND c.phase NOT IN ('refused', 'withdrawn')`,
    [partnerId],
  );
  const ids = offers.map(({ offerId }) => offerId);
  return [...(await insertLetters(tx, ids, 'offer', at)), ...(await insertLetters(tx, ids, 'kept', at))];
}
