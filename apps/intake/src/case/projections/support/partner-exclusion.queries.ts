import type { BarsChanged, PartnerOut } from '@safeguard/contracts';
import { recordAudit, SYSTEM } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { AnsweredCase } from '../answered-cases.js';
import { listParameter } from '../list-parameter.js';
import { LOCKED } from '../locked-cases-sql.js';
import { casesRestingOn } from './partner-evidence.queries.js';

/** Who has to keep away from a case, and since when. */
type Out = Pick<BarsChanged, 'caseRef' | 'at' | 'partnerIds'>;
type Ending = 'end-by-bar' | 'end-by-suspension';

const lock = (tx: Tx, cases: readonly { readonly caseRef: string }[]): Promise<AnsweredCase[]> =>
  tx.query(`WITH ${LOCKED} SELECT return_id, case_ref FROM locked`, [listParameter(cases.map(({ caseRef }) => caseRef))]);

/** Cases and partners as two lists of one length. */
function pairs(outs: readonly Out[]): [string[], string[]] {
  const all = outs.flatMap(({ caseRef, partnerIds = [] }) => partnerIds.map((partnerId) => ({ caseRef, partnerId })));
  return [all.map(({ caseRef }) => caseRef), all.map(({ partnerId }) => partnerId)];
}

/**
 * Ends partners' links and halts for partners' papers, under the lock of the cases. A record need not name its partner, nor name it rightly,
 * so a person has to look which are of the one that is out (G-08). For those filed later the database halts (`evidence_in_doubt`).
 */
export async function putOut(tx: Tx, outs: readonly Out[], ending: Ending, at: Date): Promise<void> {
  if (outs.length === 0) return;
  await endPartnersLinks(tx, outs, ending, at);
  await tx.query(
    `INSERT INTO partner_heard_out (return_id, partner_id)
     SELECT p.return_id, o.partner_id FROM unnest($1::uuid[], $2::uuid[]) AS o (case_ref, partner_id) JOIN planned_return p USING (case_ref)
      WHERE NOT EXISTS (SELECT FROM erasure e WHERE e.return_id = p.return_id AND e.part = 'file') ON CONFLICT DO NOTHING`,
    pairs(outs),
  );
  // Of all who are out of the case: every partner's paper is looked at. Not before the word itself, whose clock may be ahead.
  await tx.query(
    `UPDATE partner_heard_out h SET doubted_at = greatest(h.doubted_at, o.at, $3)
       FROM (SELECT case_ref, max(at) AS at FROM unnest($1::uuid[], $2::timestamptz[]) AS said (case_ref, at) GROUP BY case_ref) o
       JOIN planned_return p USING (case_ref) WHERE h.return_id = p.return_id`,
    [outs.map(({ caseRef }) => caseRef), outs.map((out) => out.at), at],
  );
  await tx.query('SELECT hold_for_partner_evidence($1::uuid[])', [outs.map(({ caseRef }) => caseRef)]);
}

/** As `putOut`, where no message has told of one of these partners, or none since `lastOutAt`. Answers with the case unless nothing was left to do. */
export async function putOutUnheard(
  tx: Tx,
  caseRef: string,
  partnerIds: readonly string[],
  lastOutAt: Date | null,
  at: Date,
): Promise<AnsweredCase[]> {
  const found = await lock(tx, [{ caseRef }]);
  const unheard = await tx.query<unknown[]>(
    'SELECT unnest($2::uuid[]) EXCEPT SELECT partner_id FROM partner_heard_out WHERE return_id = $1 AND (doubted_at < $3) IS NOT TRUE',
    [found[0]?.return_id ?? null, partnerIds, lastOutAt],
  );
  if (unheard.length === 0) return [];
  const until = lastOutAt !== null && lastOutAt > at ? lastOutAt : at;
  await putOut(tx, [{ caseRef, partnerIds: [...partnerIds], at: until.toISOString() }], 'end-by-suspension', at);
  return found;
}

/** Ends the links that went to partners until `askedAt`. Papers are doubted by the message, or at the next signature. */
export async function endLinksUntil(tx: Tx, caseRef: string, askedAt: Date, at: Date): Promise<void> {
  await lock(tx, [{ caseRef }]);
  await endPartnersLinks(tx, [{ caseRef, at: askedAt.toISOString() }], 'end-by-suspension', at);
}

const since = <T extends Pick<Out, 'at'>>(at: string, words: readonly T[]): T[] =>
  words.filter((word) => Date.parse(word.at) >= Date.parse(at));

function withoutBarredAgain({ caseRef, at, partnerIds = [] }: Out, bars: readonly Out[]): Out {
  const again = since(at, bars).flatMap((bar) => (bar.caseRef === caseRef ? (bar.partnerIds ?? []) : []));
  return { caseRef, at, partnerIds: partnerIds.filter((partnerId) => !again.includes(partnerId)) };
}

export async function followBars(tx: Tx, changes: readonly BarsChanged[], at: Date): Promise<AnsweredCase[]> {
  const found = await lock(tx, changes);
  const bars = changes.filter(({ organisations }) => organisations.length > 0);
  const begun = bars.filter(({ admitted }) => admitted !== true);
  await putOut(tx, begun, 'end-by-bar', at);
  const admissions = changes.filter(({ admitted }) => admitted === true);
  if (admissions.length === 0) return found;
  // Word of an admission may overtake that of another partner's bar.
  await endPartnersLinks(
    tx,
    admissions.filter((each) => bars.includes(each)),
    'end-by-bar',
    at,
  );
  // It may issue papers again, so its next bar is news again.
  await tx.query(
    `DELETE FROM partner_heard_out h USING unnest($1::uuid[], $2::uuid[]) AS o (case_ref, partner_id) JOIN planned_return p USING (case_ref)
      WHERE h.return_id = p.return_id AND h.partner_id = o.partner_id`,
    pairs(admissions.map((each) => withoutBarredAgain(each, begun))),
  );
  return found;
}

/** Its next suspension is news again. Where it is barred besides, or this word is late, the next live answer halts the case once more. */
export async function followPartnersBack(tx: Tx, backs: readonly PartnerOut[], outs: readonly PartnerOut[]): Promise<void> {
  const stillBack = backs.filter(({ partnerId, at }) => since(at, outs).every((out) => out.partnerId !== partnerId));
  if (stillBack.length === 0) return;
  await tx.query('DELETE FROM partner_heard_out WHERE partner_id = ANY ($1::uuid[])', [
    stillBack.flatMap(({ partnerId }) => partnerId ?? []),
  ]);
}

/** Any return to that country may have asked it, and so may one whose destination is not known. Answers with the cases it halted. */
export async function followPartnersOut(tx: Tx, outs: readonly PartnerOut[], at: Date): Promise<AnsweredCase[]> {
  const asking = await tx.query<Out[]>(
    `SELECT p.case_ref AS "caseRef", o.at FROM planned_return p JOIN return_revision v USING (return_id, revision)
       JOIN unnest($1::text[], $2::text[]) AS o (country, at) ON coalesce(v.destination_country, o.country) = o.country
      WHERE p.return_id IN (SELECT r.return_id FROM evidence_request r WHERE r.issuer_role = 'partner' AND r.answered_at IS NULL AND r.ended_at IS NULL)`,
    [outs.map(({ country }) => country), outs.map((out) => out.at)],
  );
  const resting = await casesRestingOn(tx, outs);
  // By itself: joined to its revision, a case that is revised while the lock is waited for would drop out.
  const found = await lock(tx, [...asking, ...resting]);
  await endPartnersLinks(tx, asking, 'end-by-suspension', at);
  await putOut(tx, resting, 'end-by-suspension', at);
  const halted = new Set(resting.map(({ caseRef }) => caseRef));
  return found.filter(({ case_ref }) => halted.has(case_ref));
}

/**
 * A partner that must keep away could go on reading who is asked about, and sign that her family is safe. A request for a record goes to an
 * address that may be any partner's, so all end that were made of partners until then. Under the lock of the cases.
 */
async function endPartnersLinks(tx: Tx, bars: readonly Out[], act: Ending, at: Date): Promise<void> {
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
