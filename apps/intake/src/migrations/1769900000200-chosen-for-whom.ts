import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const READERS = ['case_standing', 'supported_standing', 'support_cover'];
const CHOICE = 'x.service, x.choice FROM';
const HOLDING = 'x.service, CASE WHEN public.choice_holds(x.return_id, x.revision) THEN x.choice END AS choice FROM';

/** A service that somebody had declined counted as covered for whoever took her place or joined her later, and at any other destination. */
export class ChosenForWhom1769900000200 implements MigrationInterface {
  readonly name = 'ChosenForWhom1769900000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE service_choice ADD revision int NOT NULL DEFAULT 1;
ALTER TABLE service_choice DISABLE TRIGGER USER;
UPDATE service_choice x SET revision = coalesce((SELECT max(v.revision) FROM return_revision v
    WHERE v.return_id = x.return_id AND v.recorded_at < a.recorded_at), 1)
  FROM act a WHERE a.act_id = x.act_id;
ALTER TABLE service_choice ENABLE TRIGGER USER;

CREATE FUNCTION stamp_choice() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  SELECT p.revision INTO NEW.revision FROM public.planned_return p WHERE p.return_id = NEW.return_id;
  RETURN NEW;
END $$;
CREATE TRIGGER service_choice_stamped BEFORE INSERT ON service_choice FOR EACH ROW EXECUTE FUNCTION stamp_choice();

-- Since that revision nobody has come onto the return, and it leads to the same place.
CREATE FUNCTION choice_holds(of_return uuid, of_revision int) RETURNS boolean LANGUAGE plpgsql VOLATILE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN NOT EXISTS (
    SELECT FROM public.return_revision b JOIN public.return_revision v ON v.return_id = b.return_id AND v.revision > b.revision
     WHERE b.return_id = of_return AND b.revision = of_revision
       AND ((v.destination_country, v.destination_region) IS DISTINCT FROM (b.destination_country, b.destination_region)
            OR NOT jsonb_path_query_array(v.persons, '$[*].personRef') <@ jsonb_path_query_array(b.persons, '$[*].personRef')));
END $$;
REVOKE ALL ON FUNCTION stamp_choice, choice_holds FROM PUBLIC;
GRANT EXECUTE ON FUNCTION choice_holds TO intake_acts, intake_projections, intake_worker;
${READERS.map((name) => inFunction(name, CHOICE, HOLDING)).join('')}

-- Approvals that rested on such a choice fall now, and states are derived again.
UPDATE planned_return SET next_change_at = guard_now() WHERE return_id IN (SELECT return_id FROM service_choice);
SELECT settle_approvals(ARRAY(SELECT DISTINCT x.return_id FROM service_choice x ORDER BY 1));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${READERS.map((name) => inFunction(name, HOLDING, CHOICE)).join('')}
DROP FUNCTION stamp_choice, choice_holds CASCADE;
ALTER TABLE service_choice DROP revision;`);
  }
}
