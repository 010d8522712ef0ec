import type { MigrationInterface, QueryRunner } from 'typeorm';

const HEAD = `CREATE OR REPLACE FUNCTION invited_accounts(refs uuid[]) RETURNS TABLE (case_ref uuid, role text, account text)
  STABLE SECURITY DEFINER SET search_path = public, pg_temp`;
const INVITED = `
  SELECT p.case_ref, i.role, left(encode(sha256(convert_to(i.user_id, 'UTF8')), 'hex'), 16)
    FROM public.planned_return p JOIN public.case_access i USING (return_id)
   WHERE p.case_ref = ANY (refs) AND i.ended_at IS NULL ORDER BY 1, 2, 3`;

/** Asked at every change of a state. As a function in SQL it was planned at each call, which took thirty times as long as its answer. */
export class InvitedPlannedOnce1769600000100 implements MigrationInterface {
  readonly name = 'InvitedPlannedOnce1769600000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${HEAD} SET plan_cache_mode = force_generic_plan LANGUAGE plpgsql AS $$ BEGIN RETURN QUERY ${INVITED}; END $$`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${HEAD} LANGUAGE sql AS $$ ${INVITED} $$`);
  }
}
