import type { MigrationInterface, QueryRunner } from 'typeorm';

const SETTINGS = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/** A child or its parent went through the gate first, the other being cleared too. When the other stayed behind after all, nobody was told. */
export class ChildGoneAhead1772000000110 implements MigrationInterface {
  readonly name = 'ChildGoneAhead1772000000110';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- For those of these who have left: each named parent, and each child that was planned on their journey then, who has not left with them.
CREATE FUNCTION partings_of(returns uuid[]) RETURNS TABLE (return_id uuid, reason text, unrecorded_since timestamptz) ${SETTINGS} AS $$
#variable_conflict use_column
BEGIN
  RETURN QUERY
  SELECT p.return_id, x.reason,
         CASE
           -- Under review, an approval waits to be carried on.
           WHEN o.state IN ('approved', 'under-review') THEN (
             SELECT greatest(j.departs_at, own.recorded_at)
               FROM (SELECT * FROM public.journey n WHERE n.journey_id = own.journey_id ORDER BY n.version DESC LIMIT 1) j
               JOIN public.journey_return r USING (journey_id, version)
              WHERE r.return_id = o.return_id AND NOT j.cancelled AND j.arrives_at = own.scheduled_arrival_at)
           WHEN o.state = 'suspended' THEN (
             SELECT min(a.recorded_at) FROM public.departure_event e JOIN public.act a USING (return_id, act_id)
              WHERE e.return_id = o.return_id AND e.kind <> 'diverted' AND a.recorded_at > own.recorded_at)
         END
    FROM public.planned_return p
    JOIN public.planned_return o ON o.party_id = p.party_id AND o.return_id <> p.return_id
   CROSS JOIN LATERAL public.live_departure(p.return_id) own
   CROSS JOIN LATERAL (SELECT CASE
       WHEN public.named_parent(p.return_id) = o.case_ref AND public.has_parent_elsewhere(p.return_id) THEN 'without-parent'
       WHEN public.named_parent(o.return_id) = p.case_ref AND public.has_parent_elsewhere(o.return_id) THEN 'child-stays'
     END AS reason) x
   WHERE p.return_id = ANY (returns) AND CASE x.reason
       WHEN 'without-parent' THEN
         NOT EXISTS (SELECT FROM public.live_departure(o.return_id) hers
                      WHERE hers.journey_id = own.journey_id AND hers.scheduled_arrival_at = own.scheduled_arrival_at)
         OR EXISTS (SELECT FROM public.closing c
                     WHERE c.return_id = o.return_id AND c.reason = 'death' AND NOT public.is_retracted(o.return_id, c.act_id))
       WHEN 'child-stays' THEN
         public.has_child_here(o.return_id) AND NOT (o.state = 'closed' AND o.state_since <= own.recorded_at)
         AND EXISTS (SELECT FROM public.journey_return r
                      WHERE r.return_id = o.return_id AND r.journey_id = own.journey_id
                        AND r.version = (SELECT max(j.version) FROM public.journey j
                                          WHERE j.journey_id = own.journey_id AND j.recorded_at <= own.recorded_at))
     END;
END $$;

CREATE FUNCTION wake_gone_ahead(returns uuid[]) RETURNS void ${SETTINGS} AS $$
BEGIN
  UPDATE public.planned_return o SET next_change_at = least(o.next_change_at, public.guard_now())
    FROM public.planned_return p
   WHERE p.return_id = ANY (returns) AND o.party_id = p.party_id AND o.state IN ('departed', 'arrived')
     AND (public.named_parent(o.return_id) = p.case_ref OR public.named_parent(p.return_id) = o.case_ref);
END $$;
REVOKE ALL ON FUNCTION partings_of, wake_gone_ahead FROM PUBLIC;
GRANT EXECUTE ON FUNCTION partings_of, wake_gone_ahead TO intake_acts, intake_projections, intake_worker;
UPDATE planned_return SET next_change_at = guard_now() WHERE state = 'departed' AND party_id IS NOT NULL;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION partings_of, wake_gone_ahead');
  }
}
