import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const PLANNED = 'LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const OF_PERSON = "IF e.part = 'person' THEN";
const DELETES = 'DELETE FROM public.person_token x WHERE';
const RESTORED = 'ALTER TABLE public.person_token ENABLE TRIGGER';
const LEAVES_CODES = 'UPDATE public.notified SET language';
const NAMED = 't.person_ref = n.person_ref AND t.identifying';
const CHANGES = [
  ['names_everybody', NAMED, `${NAMED} AND t.token >= 0`],
  ['erase_contents', OF_PERSON, `PERFORM public.link_erased(e.return_id);\n  ${OF_PERSON}`],
  ['erase_contents', DELETES, `${DELETES} x.token >= 0 AND`],
  ['erase_sealed_contents', DELETES, `${DELETES} x.token >= 0 AND`],
  [
    'restore_tokens',
    RESTORED,
    `PERFORM public.index_erased_links(ARRAY(SELECT DISTINCT t."personRef" FROM json_to_recordset(tokens) AS t ("personRef" uuid)));\n  ${RESTORED}`,
  ],
  // Which country refused her entry is gone now, so it may be that of any other file.
  ['unlink_case', LEAVES_CODES, `PERFORM public.follow_refusals(ARRAY[of_return]);\n  ${LEAVES_CODES}`],
] as const;

/**
 * Her no and a refused entry count on her other files by the tokens that they share, and went with them: an erasure freed an open file, and
 * nobody was told. The two entries now share a running number instead, which no name leads to: a later file does not find the erased one.
 */
export class ErasureFreesNoFile1778300000300 implements MigrationInterface {
  readonly name = 'ErasureFreesNoFile1778300000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
CREATE TABLE erased_link (
  person_ref uuid CONSTRAINT erased_link_person REFERENCES person ON DELETE CASCADE,
  erased_ref uuid CONSTRAINT erased_link_erased REFERENCES person ON DELETE CASCADE,
  token bigint GENERATED ALWAYS AS IDENTITY (INCREMENT -1),
  CONSTRAINT erased_link_once PRIMARY KEY (person_ref, erased_ref));
CREATE INDEX erased_link_of_erased ON erased_link (erased_ref);
COMMENT ON TABLE erased_link IS 'Who on another file was taken for somebody when that one was erased. Beside the blind index, which lasting dumps leave out';
COMMENT ON COLUMN erased_link.token IS 'What the two share in the blind index: below zero, as no digest is';
ALTER TABLE erased_link ENABLE ROW LEVEL SECURITY;

CREATE FUNCTION index_erased_links(persons uuid[]) RETURNS void ${PLANNED} AS $$
BEGIN
  INSERT INTO public.person_token (token, return_id, person_ref, identifying)
    SELECT l.token, n.return_id, n.person_ref, true FROM public.erased_link l
      JOIN public.person n ON n.person_ref = ANY (ARRAY[l.person_ref, l.erased_ref]) WHERE l.person_ref = ANY (persons)
    ON CONFLICT DO NOTHING;
END $$;

CREATE FUNCTION link_erased(of_return uuid) RETURNS void ${PLANNED} AS $$
DECLARE
  erased CONSTANT uuid[] := ARRAY(SELECT n.person_ref FROM public.person n WHERE n.return_id = of_return AND n.erased_at IS NOT NULL);
  linked uuid[];
BEGIN
  IF erased = '{}' THEN RETURN; END IF;
  -- Between two who are erased nothing is left to count.
  WITH ended AS (DELETE FROM public.erased_link l WHERE l.person_ref = ANY (erased) RETURNING l.token)
  DELETE FROM public.person_token t WHERE t.token = ANY (ARRAY(SELECT x.token FROM ended x));
  WITH fresh AS (
    INSERT INTO public.erased_link (person_ref, erased_ref)
      SELECT DISTINCT y.person_ref, x.person_ref FROM public.person_token x
        JOIN public.person_token y ON y.token = x.token AND y.return_id <> of_return AND y.identifying
       WHERE x.return_id = of_return AND x.person_ref = ANY (erased) AND x.identifying AND x.token >= 0
      ON CONFLICT DO NOTHING RETURNING person_ref)
  SELECT array_agg(f.person_ref) INTO linked FROM fresh f;
  IF linked IS NOT NULL THEN PERFORM public.index_erased_links(linked); END IF;
END $$;

-- Who is taken off such a file and entered again is still the one who was erased on the other.
CREATE FUNCTION carry_erased_links() RETURNS trigger SECURITY DEFINER ${PLANNED} AS $$
DECLARE
  linked uuid[];
BEGIN
  WITH carried AS (
    INSERT INTO public.erased_link (person_ref, erased_ref)
      SELECT DISTINCT f.person_ref, l.erased_ref FROM fresh f
        JOIN public.person_token t ON t.token = f.token AND t.return_id = f.return_id AND t.person_ref <> f.person_ref AND t.identifying
        JOIN public.erased_link l ON l.person_ref = t.person_ref
       WHERE f.identifying
      ON CONFLICT DO NOTHING RETURNING person_ref)
  SELECT array_agg(c.person_ref) INTO linked FROM carried c;
  IF linked IS NOT NULL THEN PERFORM public.index_erased_links(linked); END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER person_token_carries_links AFTER INSERT ON person_token REFERENCING NEW TABLE AS fresh
  FOR EACH STATEMENT EXECUTE FUNCTION carry_erased_links();
REVOKE ALL ON FUNCTION index_erased_links, link_erased, carry_erased_links FROM PUBLIC;
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- Of erasures from before, who was who can be told only where each of the two files has one person.
INSERT INTO erased_link (person_ref, erased_ref)
  SELECT n.person_ref, gone.person_ref FROM earlier_file f
   CROSS JOIN LATERAL (VALUES (f.return_id, f.earlier_id), (f.earlier_id, f.return_id)) pair (kept, erased)
    JOIN person n ON n.return_id = pair.kept AND n.erased_at IS NULL
    JOIN person gone ON gone.return_id = pair.erased AND gone.erased_at IS NOT NULL
   WHERE NOT f.by_name AND (SELECT count(*) FROM person x WHERE x.return_id IN (pair.kept, pair.erased)) = 2;
-- An index that a dump left out stays empty, or intake would not make it anew.
SELECT index_erased_links(ARRAY(SELECT person_ref FROM erased_link)) WHERE EXISTS (SELECT FROM person_token);`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DELETE FROM person_token WHERE token < 0;
DROP TRIGGER person_token_carries_links ON person_token;
DROP FUNCTION carry_erased_links, link_erased, index_erased_links;
DROP TABLE erased_link;`);
  }
}
