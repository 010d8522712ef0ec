import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const BEFORE = `     END;
END `;
const NOW = `     END;
  -- Where to is sealed: a diversion of one only, or the hours at which the two are awaited, tell that they go different ways.
  RETURN QUERY
  SELECT p.return_id, 'without-parent',
         -- A call that stands does not pause for another diversion: for a child that has arrived it would not begin again.
         CASE WHEN 'AL-36:without-parent' <> ALL (p.attention) THEN max(last.recorded_at) END
    FROM public.planned_return p
    JOIN public.planned_return o ON o.party_id = p.party_id AND o.case_ref = public.named_parent(p.return_id)
   CROSS JOIN LATERAL (VALUES (p.return_id), (o.return_id)) two (return_id)
   CROSS JOIN LATERAL public.live_departure(two.return_id) d
    LEFT JOIN LATERAL (
      SELECT e.scheduled_arrival_at, a.recorded_at FROM public.departure_event e JOIN public.act a USING (return_id, act_id)
       WHERE e.return_id = two.return_id AND e.departure_id = d.departure_id AND e.kind = 'diverted'
         AND NOT public.is_retracted(e.return_id, e.act_id)
       ORDER BY e.at DESC, a.recorded_at DESC LIMIT 1) last ON true
   WHERE p.return_id = ANY (returns) AND public.has_parent_elsewhere(p.return_id)
   GROUP BY p.return_id
  HAVING count(d.departure_id) = 2 AND (count(last.recorded_at) = 1 OR count(DISTINCT last.scheduled_arrival_at) > 1);
END `;

/** A child and its parent left together, and only one of them was diverted: nobody was told that the child travels on alone. */
export class DivertedApart1773000000010 implements MigrationInterface {
  readonly name = 'DivertedApart1773000000010';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('partings_of', BEFORE, NOW)}
UPDATE planned_return SET next_change_at = guard_now() WHERE state = 'departed' AND party_id IS NOT NULL;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('partings_of', NOW, BEFORE));
  }
}
