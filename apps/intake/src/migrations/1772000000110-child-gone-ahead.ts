import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A child went through the gate first, its mother being cleared too. When she stayed behind after all, nobody was told of the child. */
export class ChildGoneAhead1772000000110 implements MigrationInterface {
  readonly name = 'ChildGoneAhead1772000000110';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- The children on the way that name one of these as their parent, who has not left with them and is not about to.
CREATE FUNCTION children_gone_ahead(parents uuid[]) RETURNS TABLE (case_ref uuid, organisation text, country text)
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY
  SELECT c.case_ref, c.organisation, v.destination_country
    FROM public.planned_return p
    JOIN public.planned_return c ON c.party_id = p.party_id AND c.return_id <> p.return_id AND c.state = 'departed'
    JOIN public.return_revision v ON v.return_id = c.return_id AND v.revision = c.revision
   CROSS JOIN LATERAL public.live_departure(c.return_id) its
   CROSS JOIN LATERAL public.live_departure(p.return_id) hers
   WHERE p.return_id = ANY (parents) AND public.named_parent(c.return_id) = p.case_ref AND public.has_parent_elsewhere(c.return_id)
     AND CASE
       WHEN p.state IN ('departed', 'arrived', 'in-follow-up') THEN
         hers.journey_id = its.journey_id AND hers.scheduled_arrival_at = its.scheduled_arrival_at
       -- Under review, her approval waits to be carried on.
       WHEN p.state IN ('approved', 'under-review') THEN EXISTS (
         SELECT FROM (SELECT * FROM public.journey x WHERE x.journey_id = its.journey_id ORDER BY x.version DESC LIMIT 1) j
           JOIN public.journey_return r USING (journey_id, version)
          WHERE r.return_id = p.return_id AND NOT j.cancelled AND j.arrives_at = its.scheduled_arrival_at)
     END IS NOT TRUE;
END $$;
REVOKE ALL ON FUNCTION children_gone_ahead FROM PUBLIC;
GRANT EXECUTE ON FUNCTION children_gone_ahead TO intake_acts, intake_projections, intake_worker;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION children_gone_ahead');
  }
}
