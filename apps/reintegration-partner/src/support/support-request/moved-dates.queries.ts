import { sqlStateOf } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { Window } from '../../catalogue/need/support-need.js';
import type { CounterChange } from '../../matching/partner-directory.service.js';
import type { Validity } from './validity.js';

const CHECK_VIOLATION = '23514';

/**
 * Moves a confirmation's reservations to other days. Returns null and changes nothing if a service has too few free places then. The
 * database checks capacity, and a savepoint keeps its refusal from aborting the transaction.
 * @param keptUntil the last reserved day of each service; a service that is not named keeps its end date
 */
export async function moveReservations(
  tx: Tx,
  confirmationId: string,
  from: string,
  keptUntil: Readonly<Record<string, string>> = {},
): Promise<readonly CounterChange[] | null> {
  await tx.query('SAVEPOINT moving');
  try {
    const [held] = await tx.query<[CounterChange[], number]>(
      `UPDATE reservation SET released = true WHERE confirmation_id = $1 AND NOT released
       RETURNING confirmation_id AS "confirmationId", case_ref AS "caseRef", partner_service_id AS "serviceId", code, units, held_until::text AS until`,
      [confirmationId],
    );
    await tx.query(
      `INSERT INTO reservation (reservation_id, confirmation_id, case_ref, partner_service_id, code, units, held_from, held_until)
       SELECT gen_random_uuid(), "confirmationId", "caseRef", "serviceId", code, units, $2::date, coalesce(($3::jsonb ->> code)::date, until)
       FROM jsonb_to_recordset($1::jsonb) AS r ("confirmationId" uuid, "caseRef" uuid, "serviceId" uuid, code text, units integer, until date)`,
      [JSON.stringify(held), from, JSON.stringify(keptUntil)],
    );
    await tx.query('RELEASE SAVEPOINT moving');
    return held;
  } catch (error) {
    if (sqlStateOf(error) !== CHECK_VIOLATION) throw error;
    await tx.query('ROLLBACK TO SAVEPOINT moving');
    return null;
  }
}

/** Marks the confirmation as moved to these dates. It then waits for the partner's reaffirmation. */
export async function markMoved(
  tx: Tx,
  confirmationId: string,
  window: Window,
  { validUntil, reaffirmBy, dueAt }: Validity,
): Promise<void> {
  await tx.query(
    `UPDATE confirmation SET state = 'moved', version = version + 1, covers_from = $2, covers_to = $3, valid_until = $4, reaffirm_by = $5,
       due_at = $6, called_back_by = NULL WHERE confirmation_id = $1`,
    [confirmationId, window.earliest, window.latest, validUntil, reaffirmBy, dueAt],
  );
}
