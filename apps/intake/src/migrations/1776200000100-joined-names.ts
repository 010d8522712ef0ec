import type { MigrationInterface, QueryRunner } from 'typeorm';

const DEFINED = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/**
 * A refusal was walked around by writing two words of the name as one. Whoever is on file needs the tokens that tell, and only intake can
 * make them, from the sealed identity. They are added: an index that is emptied and made anew would forget whose key is lost.
 */
export class JoinedNames1776200000100 implements MigrationInterface {
  readonly name = 'JoinedNames1776200000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
CREATE TABLE person_to_index (person_ref uuid PRIMARY KEY CONSTRAINT person_to_index_identity REFERENCES person_identity ON DELETE CASCADE);
COMMENT ON TABLE person_to_index IS 'Whose tokens were made by an earlier way of comparing names: the worker opens these identities once, and no others';
ALTER TABLE person_to_index ENABLE ROW LEVEL SECURITY;
INSERT INTO person_to_index SELECT person_ref FROM person_identity;

-- An erasure waits for whoever holds the row, and deletes tokens after the identity: none is added behind it.
CREATE FUNCTION identities_to_catch_up(most int) RETURNS SETOF person_identity ${DEFINED} AS $$
BEGIN
  -- One replica at a time: two files of one person that get their tokens at the same moment would not see each other.
  IF NOT pg_try_advisory_xact_lock(hashtext('person_to_index')) THEN RETURN; END IF;
  RETURN QUERY SELECT i.* FROM public.person_identity i WHERE i.person_ref = ANY (ARRAY(
    SELECT q.person_ref FROM public.person_to_index q ORDER BY q.person_ref LIMIT most FOR UPDATE));
END $$;

CREATE FUNCTION catch_up_tokens(persons uuid[], tokens json) RETURNS void ${DEFINED} AS $$
BEGIN
  INSERT INTO public.person_token (token, return_id, person_ref, identifying, undated)
    SELECT t.token, i.return_id, i.person_ref, t.identifying, t.undated
      FROM json_to_recordset(tokens) AS t (token bigint, "personRef" uuid, identifying boolean, undated boolean)
      JOIN public.person_to_index q ON q.person_ref = t."personRef" JOIN public.person_identity i ON i.person_ref = q.person_ref
    ON CONFLICT DO NOTHING;
  DELETE FROM public.person_to_index q WHERE q.person_ref = ANY (persons);
  -- Also where no token was new: an index that was made anew after a restore has them all, and linked nobody.
  PERFORM public.hold_for_earlier_files(ARRAY(SELECT DISTINCT i.return_id FROM public.person_identity i WHERE i.person_ref = ANY (persons)));
END $$;
REVOKE ALL ON FUNCTION identities_to_catch_up, catch_up_tokens FROM PUBLIC;
GRANT EXECUTE ON FUNCTION identities_to_catch_up, catch_up_tokens TO intake_worker;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION catch_up_tokens, identities_to_catch_up; DROP TABLE person_to_index;');
  }
}
