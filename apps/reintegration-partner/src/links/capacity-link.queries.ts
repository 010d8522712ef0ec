import type { Tx } from '@safeguard/persistence';
import type { Counted } from './capacity-letter.js';

export interface CountQuestion {
  readonly partnerId: string;
  readonly organisation: string;
  readonly address: string | null;
  readonly languages: readonly string[];
  readonly services: readonly Counted[];
}

/** The question a letter asks, as long as it is open: answered it is gone, and asked again it has another letter. */
export async function readCountQuestion(tx: Tx, letterId: string, today: string): Promise<CountQuestion | undefined> {
  const rows = await tx.query<CountQuestion[]>(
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
