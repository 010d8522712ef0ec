import type { BarsChanged, PartnerOut } from '@safeguard/contracts';
import { recordAudit, SYSTEM } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { AnsweredCase } from '../answered-cases.js';
import { listParameter } from '../list-parameter.js';
import { LOCKED_CASES } from '../locked-cases-sql.js';
import { casesRelyingOn } from './partner-evidence.queries.js';

/** The partners that are excluded from a case, and since when. */
type Exclusion = Pick<BarsChanged, 'caseRef' | 'at' | 'partnerIds'>;
type Ending = 'end-by-bar' | 'end-by-suspension';

const lock = (tx: Tx, cases: readonly { readonly caseRef: string }[]): Promise<AnsweredCase[]> =>
  tx.query(`WITH ${LOCKED_CASES} SELECT return_id, case_ref FROM locked`, [listParameter(cases.map(({ caseRef }) => caseRef))]);

/** Returns case references and partner ids as two parallel lists. */
function pairs(exclusions: readonly Exclusion[]): [string[], string[]] {
  const all = exclusions.flatMap(({ caseRef, partnerIds = [] }) => partnerIds.map((partnerId) => ({ caseRef, partnerId })));
  return [all.map(({ caseRef }) => caseRef), all.map(({ partnerId }) => partnerId)];
}

/**
 * Ends partners' evidence links and puts cases that have partner evidence on hold (G-08). The cases must be locked. A record may omit or
 * misstate its partner, so a user must check which records come from the excluded partner. The database places the hold for records filed
 * later (`evidence_in_doubt`).
 */
export async function excludePartners(tx: Tx, exclusions: readonly Exclusion[], ending: Ending, at: Date): Promise<void> {
  if (exclusions.length === 0) return;
  await endPartnersLinks(tx, exclusions, ending, at);
  await tx.query(
    `INSERT INTO partner_heard_out (return_id, partner_id)
     SELECT p.return_id, o.partner_id FROM unnest($1::uuid[], $2::uuid[]) AS o (case_ref, partner_id) JOIN planned_return p USING (case_ref)
      WHERE NOT EXISTS (SELECT FROM erasure e WHERE e.return_id = p.return_id AND e.part = 'file') ON CONFLICT DO NOTHING`,
    pairs(exclusions),
  );
  // Updates every excluded partner of the case, because all partner evidence is checked. The stored time is never earlier than the
  // message's time, because the sender's clock may be ahead.
  await tx.query(
    `UPDATE partner_heard_out h SET doubted_at = greatest(h.doubted_at, o.at, $3)
       FROM (SELECT case_ref, max(at) AS at FROM unnest($1::uuid[], $2::timestamptz[]) AS said (case_ref, at) GROUP BY case_ref) o
       JOIN planned_return p USING (case_ref) WHERE h.return_id = p.return_id`,
    [exclusions.map(({ caseRef }) => caseRef), exclusions.map((out) => out.at), at],
  );
  await tx.query('SELECT hold_for_partner_evidence($1::uuid[])', [exclusions.map(({ caseRef }) => caseRef)]);
}

/**
 * Excludes these partners from the case if any of their exclusions has not been reported by a message, or not since `lastOutAt`. Returns
 * the case, or an empty list if there was nothing to do.
 */
export async function excludeUnreportedPartners(
  tx: Tx,
  caseRef: string,
  partnerIds: readonly string[],
  lastOutAt: Date | null,
  at: Date,
): Promise<AnsweredCase[]> {
  const found = await lock(tx, [{ caseRef }]);
  const unreported = await tx.query<unknown[]>(
    'SELECT unnest($2::uuid[]) EXCEPT SELECT partner_id FROM partner_heard_out WHERE return_id = $1 AND (doubted_at < $3) IS NOT TRUE',
    [found[0]?.return_id ?? null, partnerIds, lastOutAt],
  );
  if (unreported.length === 0) return [];
  const until = lastOutAt !== null && lastOutAt > at ? lastOutAt : at;
  await excludePartners(tx, [{ caseRef, partnerIds: [...partnerIds], at: until.toISOString() }], 'end-by-suspension', at);
  return found;
}

/**
 * Ends the evidence links sent to partners up to `askedAt`. The partners' evidence is marked as doubtful later, when the message arrives or
 * at the next signature.
 */
export async function endLinksUntil(tx: Tx, caseRef: string, askedAt: Date, at: Date): Promise<void> {
  await lock(tx, [{ caseRef }]);
  await endPartnersLinks(tx, [{ caseRef, at: askedAt.toISOString() }], 'end-by-suspension', at);
}

const since = <T extends Pick<Exclusion, 'at'>>(at: string, messages: readonly T[]): T[] =>
  messages.filter((message) => Date.parse(message.at) >= Date.parse(at));

function withoutBarredAgain({ caseRef, at, partnerIds = [] }: Exclusion, bars: readonly Exclusion[]): Exclusion {
  const again = since(at, bars).flatMap((bar) => (bar.caseRef === caseRef ? (bar.partnerIds ?? []) : []));
  return { caseRef, at, partnerIds: partnerIds.filter((partnerId) => !again.includes(partnerId)) };
}

export async function applyBars(tx: Tx, changes: readonly BarsChanged[], at: Date): Promise<AnsweredCase[]> {
  const found = await lock(tx, changes);
  const bars = changes.filter(({ organisations }) => organisations.length > 0);
  const begun = bars.filter(({ admitted }) => admitted !== true);
  await excludePartners(tx, begun, 'end-by-bar', at);
  const admissions = changes.filter(({ admitted }) => admitted === true);
  if (admissions.length === 0) return found;
  // Also ends the links of partners that are barred, because the message about one partner's admission may arrive before the message about
  // another partner's bar.
  await endPartnersLinks(
    tx,
    admissions.filter((each) => bars.includes(each)),
    'end-by-bar',
    at,
  );
  // Deletes the exclusion, because the partner may issue evidence again and its next bar must be handled as new.
  await tx.query(
    `DELETE FROM partner_heard_out h USING unnest($1::uuid[], $2::uuid[]) AS o (case_ref, partner_id) JOIN planned_return p USING (case_ref)
      WHERE h.return_id = p.return_id AND h.partner_id = o.partner_id`,
    pairs(admissions.map((each) => withoutBarredAgain(each, begun))),
  );
  return found;
}

/**
 * Deletes the exclusions of readmitted partners, so that their next suspension is handled as new. If a partner is also barred, or this
 * message is late, the next freshness check holds the case again.
 */
export async function applyReadmissions(tx: Tx, readmissions: readonly PartnerOut[], exclusions: readonly PartnerOut[]): Promise<void> {
  const stillAdmitted = readmissions.filter(({ partnerId, at }) => since(at, exclusions).every((out) => out.partnerId !== partnerId));
  if (stillAdmitted.length === 0) return;
  await tx.query('DELETE FROM partner_heard_out WHERE partner_id = ANY ($1::uuid[])', [
    stillAdmitted.flatMap(({ partnerId }) => partnerId ?? []),
  ]);
}

/**
 * Applies partner suspensions, and returns the cases that were put on hold. Any return to the partner's country, or with an unknown
 * destination, may have requested evidence from that partner.
 */
export async function applySuspensions(tx: Tx, exclusions: readonly PartnerOut[], at: Date): Promise<AnsweredCase[]> {
  const asking = await tx.query<Exclusion[]>(
    `SELECT p.case_ref AS "caseRef", o.at FROM planned_return p JOIN return_revision v USING (return_id, revision)
       JOIN unnest($1::text[], $2::text[]) AS o (country, at) ON coalesce(v.destination_country, o.country) = o.country
      WHERE p.return_id IN (SELECT r.return_id FROM evidence_request r WHERE r.issuer_role = 'partner' AND r.answered_at IS NULL AND r.ended_at IS NULL)`,
    [exclusions.map(({ country }) => country), exclusions.map((out) => out.at)],
  );
  const relying = await casesRelyingOn(tx, exclusions);
  // The lock is a separate query. In a join with the revision, a case that is revised while waiting for the lock would be missed.
  const found = await lock(tx, [...asking, ...relying]);
  await endPartnersLinks(tx, asking, 'end-by-suspension', at);
  await excludePartners(tx, relying, 'end-by-suspension', at);
  const casesOnHold = new Set(relying.map(({ caseRef }) => caseRef));
  return found.filter(({ case_ref }) => casesOnHold.has(case_ref));
}

/**
 * Ends evidence links, so that an excluded partner can no longer read who is concerned or certify that the family is safe. A request's
 * address may belong to any partner, so all earlier requests to partners end. The cases must be locked.
 */
async function endPartnersLinks(tx: Tx, bars: readonly Exclusion[], act: Ending, at: Date): Promise<void> {
  if (bars.length === 0) return;
  const [ended] = await tx.query<[{ caseRef: string; requestId: string }[], number]>(
    `UPDATE evidence_request r SET ended_at = $3, partner_out = true
       FROM unnest($1::uuid[], $2::timestamptz[]) AS b (case_ref, at) JOIN planned_return p USING (case_ref)
      WHERE r.return_id = p.return_id AND r.issuer_role = 'partner' AND r.asked_at <= b.at AND r.answered_at IS NULL AND r.ended_at IS NULL
      RETURNING p.case_ref AS "caseRef", r.evidence_request_id AS "requestId"`,
    [bars.map(({ caseRef }) => caseRef), bars.map((bar) => bar.at), at],
  );
  const entries = ended.map(({ caseRef, requestId }) => ({
    action: 'return.ask-evidence',
    caller: SYSTEM,
    subject: caseRef,
    detail: { act, requestId },
  }));
  await recordAudit(tx, entries, at);
}
