import { isHousing } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import type { ConfirmationEnd, ValidityMove } from './case-effects.js';
import { IS_LIVE } from './support-case.js';

export interface Freed {
  readonly serviceId: string;
  readonly units: number;
  readonly from: string;
  readonly until: string;
}

/** Ends confirmations and releases their places, which the database counts. The cases must be locked. */
export async function endConfirmations(tx: Tx, ends: readonly ConfirmationEnd[], at: Date): Promise<Freed[]> {
  if (ends.length === 0) return [];
  await tx.query(
    `UPDATE confirmation k SET state = r.state, end_reason = r.reason, ended_at = $2, version = k.version + 1, due_at = NULL
     FROM jsonb_to_recordset($1::jsonb) AS r ("confirmationId" uuid, state text, reason text)
     WHERE k.confirmation_id = r."confirmationId"`,
    [JSON.stringify(ends), at],
  );
  const [freed] = await tx.query<[(Freed & { code: ServiceCode; confirmationId: string; isShort: boolean })[], number]>(
    `UPDATE reservation SET released = true WHERE confirmation_id = ANY ($1) AND NOT released
     RETURNING partner_service_id AS "serviceId", units, held_from::text AS from, held_until::text AS until,
       code, confirmation_id AS "confirmationId",
       (SELECT partner_service_id = ANY (k.short_of) FROM confirmation k WHERE k.confirmation_id = reservation.confirmation_id) AS "isShort"`,
    [ends.map((end) => end.confirmationId)],
  );
  // A withdrawal for lack of places does not name the service. Beds are assumed, because a false promise of a bed does most harm.
  const full = new Set(ends.filter(({ reason }) => reason === 'capacity').map(({ confirmationId }) => confirmationId));
  for (const each of freed) {
    const isReportedFull = full.has(each.confirmationId) && isHousing(each.code);
    if (isReportedFull || each.isShort) await withhold(tx, each, { isTold: isReportedFull });
  }
  return freed;
}

/**
 * Removes released places that do not really exist: all of them if the partner reported being full, otherwise those above its usual
 * capacity.
 */
async function withhold(tx: Tx, { serviceId, units, from, until }: Freed, { isTold: isReportedFull }: { isTold: boolean }): Promise<void> {
  await tx.query(
    `UPDATE capacity_month c SET changed_in = pg_current_xact_id(), (free, told) = (
       SELECT array_agg(CASE WHEN NOT i.within THEN d.free WHEN $5 OR d.told THEN greatest(0, d.free - $2)
                             ELSE greatest(0, d.free - $2, least(d.free, s.places - d.held)) END ORDER BY d.n),
              array_agg(d.told OR ($5 AND i.within) ORDER BY d.n)
       FROM unnest(c.free, c.held, c.told) WITH ORDINALITY AS d (free, held, told, n),
         LATERAL (SELECT c.month + d.n::integer - 1 BETWEEN $3::date AND $4::date) i (within))
     FROM partner_service s
     WHERE s.partner_service_id = $1 AND c.partner_service_id = $1 AND c.month BETWEEN date_trunc('month', $3::date::timestamp) AND $4::date`,
    [serviceId, units, from, until, isReportedFull],
  );
}

/** Filters the given lead confirmations to those whose partner may have been asked to accept the current arrival time. */
export function arrivalTimesAskedOf(tx: Tx, confirmationIds: readonly string[]): Promise<{ confirmationId: string; arrivesAt: Date }[]> {
  if (confirmationIds.length === 0) return Promise.resolve([]);
  return tx.query<{ confirmationId: string; arrivesAt: Date }[]>(
    `SELECT k.confirmation_id AS "confirmationId", h.arrives_at AS "arrivesAt" FROM confirmation k JOIN arrival_hour h USING (case_ref)
     WHERE k.confirmation_id = ANY ($1) AND h.arrives_at IS NOT NULL`,
    [confirmationIds],
  );
}

/** Moves the validity after the travel window moved within the covered dates. */
export async function moveValidity(tx: Tx, rows: readonly ValidityMove[]): Promise<void> {
  if (rows.length === 0) return;
  await tx.query(
    `UPDATE confirmation k SET valid_until = r."validUntil", version = k.version + 1,
       reaffirm_by = least(r."reaffirmBy", CASE WHEN k.in_doubt THEN k.reaffirm_by END),
       due_at = least(r."dueAt", CASE WHEN k.in_doubt THEN k.reaffirm_by END)
     FROM jsonb_to_recordset($1::jsonb) AS r ("confirmationId" uuid, "validUntil" timestamptz, "reaffirmBy" timestamptz, "dueAt" timestamptz)
     WHERE k.confirmation_id = r."confirmationId"`,
    [JSON.stringify(rows)],
  );
}

/** Returns the cases with a confirmation that may be due to lapse. */
export function dueConfirmationCases(tx: Tx, at: Date, { limit, except }: Portion): Promise<{ caseRef: string }[]> {
  return tx.query<{ caseRef: string }[]>(
    'SELECT DISTINCT case_ref AS "caseRef" FROM (SELECT case_ref FROM confirmation WHERE due_at <= $1 AND case_ref <> ALL ($3) ORDER BY due_at LIMIT $2) k',
    [at, limit, except],
  );
}

export interface DueConfirmation {
  readonly confirmationId: string;
  readonly caseRef: string;
  readonly organisation: string;
  /** The deadline for reaffirming, or null if no reaffirmation is awaited. */
  readonly reaffirmBy: Date | null;
}

/** Returns the live confirmations that have expired or are near their reaffirmation deadline. The cases must be locked. */
export function dueConfirmations(tx: Tx, caseRefs: readonly string[], at: Date): Promise<DueConfirmation[]> {
  return tx.query<DueConfirmation[]>(
    `SELECT confirmation_id AS "confirmationId", case_ref AS "caseRef", organisation, reaffirm_by AS "reaffirmBy" FROM confirmation
     WHERE case_ref = ANY ($1) AND due_at <= $2 AND ${IS_LIVE}`,
    [caseRefs, at],
  );
}

/** Records that the partner was reminded. The next due time is when the confirmation lapses. */
export async function awaitReaffirmation(tx: Tx, confirmationIds: readonly string[]): Promise<void> {
  await tx.query('UPDATE confirmation SET due_at = reaffirm_by WHERE confirmation_id = ANY ($1)', [confirmationIds]);
}

/** Clears these confirmations' due time. After the departure a confirmation is in use, so it does not lapse. */
export async function endDue(tx: Tx, confirmationIds: readonly string[]): Promise<void> {
  await tx.query('UPDATE confirmation SET due_at = NULL WHERE confirmation_id = ANY ($1)', [confirmationIds]);
}

/** Returns the confirmations that departed persons have lost. */
export function lostAbroad(tx: Tx, caseRefs: readonly string[]): Promise<{ confirmationId: string }[]> {
  if (caseRefs.length === 0) return Promise.resolve([]);
  return tx.query(
    `SELECT k.confirmation_id AS "confirmationId" FROM confirmation k JOIN arrival USING (case_ref)
     WHERE k.case_ref = ANY ($1) AND k.state IN ('withdrawn', 'lapsed')`,
    [caseRefs],
  );
}
