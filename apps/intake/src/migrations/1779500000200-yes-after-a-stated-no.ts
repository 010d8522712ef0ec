import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The yes of who speaks for her ends on all her files a no that was only a fact, and no monitor heard of it (AL-35). */
export class YesAfterAStatedNo1779500000200 implements MigrationInterface {
  readonly name = 'YesAfterAStatedNo1779500000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Whether this yes is the first on its file to end a no to sharing that was said there, by the rule of standing_noes_elsewhere.
CREATE FUNCTION ends_no_to_sharing(of_consent uuid) RETURNS boolean
  LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.consent yes CROSS JOIN public.noes_to_sharing(yes.person_ref, yes.code) said
     WHERE yes.consent_id = of_consent AND yes.code IN ('CN-02', 'CN-03', 'CN-04') AND public.is_own_or_let_in(yes.return_id)
       AND ARRAY[of_consent] = ARRAY(
         SELECT k.consent_id FROM public.consent k WHERE k.person_ref = yes.person_ref AND k.code = yes.code AND k.given AND k.at > said.at
            AND (k.vouched OR sha256(uuid_send(k.consent_id) || uuid_send(said.act_id)) = ANY (k.checked_against)
                 OR (SELECT t.recorded_at FROM public.act t WHERE t.act_id = k.act_id) < (SELECT t.recorded_at FROM public.act t WHERE t.act_id = said.act_id))));
END $$;
REVOKE ALL ON FUNCTION ends_no_to_sharing FROM PUBLIC;
GRANT EXECUTE ON FUNCTION ends_no_to_sharing TO intake_acts;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`DROP FUNCTION ends_no_to_sharing`);
  }
}
