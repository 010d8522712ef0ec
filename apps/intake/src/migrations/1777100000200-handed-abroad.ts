import type { MigrationInterface, QueryRunner } from 'typeorm';
import { PARTNER_LEARNT_NAMES } from './1777000000200-no-emergency-against-her-word.js';

/**
 * The authority's file went a year after the closing, and the partner's copy of names and contacts stayed for good. Where nobody left,
 * partners were told to delete it when the return ended.
 */
export class HandedAbroad1777100000200 implements MigrationInterface {
  readonly name = 'HandedAbroad1777100000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION handed_abroad(of_return uuid) RETURNS TABLE (organisation text) LANGUAGE plpgsql STABLE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT DISTINCT e.organisation FROM public.planned_return p JOIN public.audit_entry e ON e.subject = p.case_ref::text
    WHERE p.return_id = of_return AND ${PARTNER_LEARNT_NAMES}
      AND EXISTS (SELECT FROM public.departure d WHERE d.return_id = of_return);
END $$;
REVOKE ALL ON FUNCTION handed_abroad FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handed_abroad TO intake_worker;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION handed_abroad');
  }
}
