import type { Tx } from '@safeguard/persistence';
import type { ServiceCapacity } from './capacity-letter.js';

export interface CapacityQuestion {
  readonly partnerId: string;
  readonly organisation: string;
  readonly address: string | null;
  readonly languages: readonly string[];
  readonly services: readonly ServiceCapacity[];
}

/**
 * Returns a letter's capacity question while it is open. A question is deleted once the partner responds, and a repeated question gets a
 * new letter.
 */
export async function readCapacityQuestion(tx: Tx, letterId: string, today: string): Promise<CapacityQuestion | undefined> {
  const rows = await tx.query<CapacityQuestion[]>(
    `SELECT p.partner_id AS "partnerId", p.organisation, p.contact_email AS address, p.languages,
       (SELECT coalesce(jsonb_agg(jsonb_build_object('serviceId', s.partner_service_id, 'code', s.code, 'label', pl.label,
           'free', coalesce(c.free[extract(day FROM $2::date)::integer], s.places)) ORDER BY pl.label, s.code, s.partner_service_id), '[]')
        FROM partner_service s JOIN partner_place pl USING (partner_place_id)
          LEFT JOIN capacity_month c ON c.partner_service_id = s.partner_service_id AND c.month = date_trunc('month', $2::timestamp)
        WHERE s.partner_id = p.partner_id AND s.active) AS services
     FROM capacity_question q JOIN partner p USING (partner_id)
     WHERE q.letter_id = $1 AND EXISTS (SELECT FROM partner_service s
       WHERE s.partner_id = p.partner_id AND s.active AND s.capacity_confirmed_at < q.asked_at)`,
    [letterId, today],
  );
  return rows[0];
}
