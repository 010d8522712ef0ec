import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const SETTINGS = 'LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';
const FUNCTIONS = 'is_one_person, shared_persons, files_here, family_of, stays_behind, left_for, leaves_child_of_another_file';
const isHere = (file: string): string => `(public.live_departure(${file})).departure_id IS NULL`;
const tokensOf = (person: string, which: string): string => `ARRAY(
    SELECT t.token FROM public.person n JOIN public.person_token t USING (return_id, person_ref) WHERE n.person_ref = ${person} AND ${which} ORDER BY 1)`;

const CREATE = `
-- Of two who share a token. That is enough to halt, but not to free: children are on their mother's passport, spouses under one file number.
-- So names and day of birth are the same, and years and numbers of the one are among the other's. Of somebody erased only the link is left.
CREATE FUNCTION is_one_person(one uuid, other uuid) RETURNS boolean ${SETTINGS} AS $$
DECLARE
  ones CONSTANT bigint[] := ${tokensOf('one', 't.token >= 0')};
  others CONSTANT bigint[] := ${tokensOf('other', 't.token >= 0')};
BEGIN
  RETURN (ones <@ others OR others <@ ones) AND ${tokensOf('one', 'NOT t.identifying')} = ${tokensOf('other', 'NOT t.identifying')}
      OR EXISTS (SELECT FROM public.person n WHERE n.person_ref IN (one, other) AND n.erased_at IS NOT NULL);
END $$;

-- Who is on this return and, by a token, on another.
CREATE FUNCTION shared_persons(of_return uuid) RETURNS TABLE (here uuid, there uuid, file_id uuid, as_principals boolean) ${SETTINGS} AS $$
BEGIN
  RETURN QUERY
  SELECT DISTINCT a.person_ref, b.person_ref, b.return_id, a.role = 'principal' AND b.role = 'principal'
    FROM public.person_token x JOIN public.person a ON a.person_ref = x.person_ref AND a.left_at IS NULL
    JOIN public.person_token y ON y.token = x.token AND y.return_id <> of_return AND y.identifying
    JOIN public.person b ON b.person_ref = y.person_ref AND b.left_at IS NULL
   WHERE x.return_id = of_return AND x.identifying;
END $$;

-- Other files of its people on which nobody has left. Within one authority: another is never told what is in a file.
CREATE FUNCTION files_here(of_return uuid) RETURNS TABLE (file_id uuid, there uuid, as_principals boolean) ${SETTINGS} AS $$
BEGIN
  RETURN QUERY
  SELECT s.file_id, s.there, s.as_principals FROM public.shared_persons(of_return) s
   WHERE (SELECT count(DISTINCT p.organisation) FROM public.planned_return p WHERE p.return_id IN (of_return, s.file_id)) = 1
     AND ${isHere('s.file_id')} AND public.is_one_person(s.here, s.there);
END $$;

-- The other returns of its family.
CREATE FUNCTION family_of(of_return uuid) RETURNS uuid[] ${SETTINGS} AS $$
BEGIN
  RETURN ARRAY(SELECT o.return_id FROM public.planned_return p JOIN public.party f USING (party_id) JOIN public.planned_return o USING (party_id)
                WHERE p.return_id = of_return AND f.kind = 'family' AND o.return_id <> of_return);
END $$;

-- Somebody of the first return is neither on the second nor waited for by it, and has not left on another file since.
CREATE FUNCTION stays_behind(of_return uuid, going uuid) RETURNS boolean ${SETTINGS} AS $$
DECLARE
  along CONSTANT uuid[] := going || ARRAY(SELECT id FROM unnest(public.family_of(going)) id WHERE NOT public.has_left_family(id));
  since CONSTANT timestamptz := (SELECT p.registered_at FROM public.planned_return p WHERE p.return_id = of_return);
BEGIN
  IF of_return = ANY (along) THEN RETURN false; END IF;
  RETURN EXISTS (
    SELECT n.person_ref FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NULL
    EXCEPT SELECT s.here FROM public.shared_persons(of_return) s
            WHERE (s.file_id = ANY (along) OR (public.live_departure(s.file_id)).departed_at > since) AND public.is_one_person(s.here, s.there));
END $$;

-- What a file has to ask of one other file alone, on which somebody of it is to go. Asked of all that are linked to it, as its open
-- questions are, her new file would halt the man who was taken off the old one, and so tell him of it.
CREATE FUNCTION left_for(of_return uuid, going uuid) RETURNS uuid[] ${SETTINGS} AS $$
DECLARE
  is_ended CONSTANT boolean := (SELECT p.state IN ('withdrawn', 'closed') FROM public.planned_return p WHERE p.return_id = of_return);
  goes_on CONSTANT boolean := (SELECT p.state FROM public.planned_return p WHERE p.return_id = going)
    IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended');
  together uuid[];
BEGIN
  -- Two files that both go on and share no more than a number are, as a rule, those of two relatives.
  IF NOT goes_on OR NOT ${isHere('of_return')} OR NOT EXISTS (
    SELECT FROM public.person a JOIN public.person_token x USING (return_id, person_ref), public.person b JOIN public.person_token y USING (return_id, person_ref)
     WHERE a.return_id = of_return AND b.return_id = going AND a.left_at IS NULL AND b.left_at IS NULL
       AND x.token = y.token GROUP BY a.person_ref, b.person_ref
    HAVING bool_or(x.identifying) AND (is_ended OR NOT bool_and(x.identifying) OR public.is_one_person(a.person_ref, b.person_ref))) THEN
    RETURN '{}';
  END IF;
  together := ARRAY(
    SELECT id FROM unnest(public.family_of(of_return)) id WHERE ${isHere('id')} AND NOT public.has_left_family(id)
    UNION SELECT of_return FROM public.person n WHERE n.return_id = of_return AND n.role = 'accompanying' AND n.left_at IS NULL);
  -- No one act raises the question of who stays behind, so the file stands for it.
  RETURN ARRAY(SELECT DISTINCT of_return FROM unnest(together) id WHERE public.stays_behind(id, going));
END $$;

-- An adult of this return is, or was, in a family with a child that stays: on another file.
CREATE FUNCTION leaves_child_of_another_file(of_return uuid) RETURNS boolean ${SETTINGS} AS $$
DECLARE
  files CONSTANT uuid[] := ARRAY(SELECT s.file_id FROM public.files_here(of_return) s);
  families uuid[];
BEGIN
  IF files = '{}' OR NOT (public.is_reviewed_as_adult(of_return) OR public.has_adult_along(of_return)) THEN RETURN false; END IF;
  families := ARRAY(SELECT unnest(p.former_parties || p.party_id) FROM public.planned_return p WHERE p.return_id = ANY (files)
                    EXCEPT SELECT p.party_id FROM public.planned_return p WHERE p.return_id = of_return);
  RETURN EXISTS (SELECT FROM public.planned_return o JOIN public.party f USING (party_id)
                  WHERE o.party_id = ANY (families) AND f.kind = 'family' AND public.has_child_here(o.return_id)
                    AND public.stays_behind(o.return_id, of_return) AND (public.current_review(of_return)).safeguards -> 'na' ? 'SG-27');
END $$;
REVOKE ALL ON FUNCTION ${FUNCTIONS} FROM PUBLIC;`;

const BY_A_TOKEN = 'public.have_one_principal(n.return_id, of_return)';
const THE_OTHER = 'CASE WHEN NEW.return_id = f.return_id THEN f.earlier_id ELSE f.return_id END';
/** How a file stands for one other; `OFFSET 0` has each function called once. */
const judged = (other: string, held: string, outcome: string, questions: string): string => `LATERAL (
      SELECT CASE WHEN x.own = '{}' OR x.outcome = 'refused' THEN x.outcome ELSE 'suspended' END AS outcome, x.questions || x.own AS questions
        FROM (SELECT ${outcome} AS outcome, ${questions} AS questions, public.left_for(${other}, ${held}) AS own OFFSET 0) x)`;
const NO_FORMER = 'IF former IS NULL';

const CHANGES = Object.entries<Change[]>({
  unnamed_files: [
    [
      'JOIN judged o ON o.other = p.other',
      `JOIN judged j ON j.other = p.other CROSS JOIN ${judged('p.other', 'p.held', 'j.outcome', 'j.questions')} o`,
    ],
  ],
  related_files: [
    ['questions_mark(public.open_questions(o.return_id))', 'questions_mark(j.questions)'],
    [
      'LATERAL (SELECT public.file_outcome(o.return_id) AS outcome)',
      judged('o.return_id', 'of_return', 'public.file_outcome(o.return_id)', 'public.open_questions(o.return_id)'),
    ],
  ],
  note_questions: [[`open_questions(${THE_OTHER})`, `open_questions(${THE_OTHER}) || public.left_for(${THE_OTHER}, NEW.return_id)`]],
  leaves_child_of_former_family: [
    [NO_FORMER, `IF public.leaves_child_of_another_file(of_return) THEN RETURN true; END IF;\n  ${NO_FORMER}`],
  ],
  is_replaced_file: [
    [
      BY_A_TOKEN,
      `n.return_id IN (SELECT s.file_id FROM public.shared_persons(of_return) s WHERE s.as_principals AND public.is_one_person(s.here, s.there))
         AND NOT EXISTS (
           SELECT c.person_ref FROM public.person c WHERE c.return_id = of_return AND c.left_at IS NULL
           EXCEPT SELECT s.here FROM public.shared_persons(of_return) s JOIN public.planned_return o ON o.return_id = s.file_id
                   WHERE o.party_id = p.party_id AND o.state <> 'closed' AND public.is_one_person(s.here, s.there))`,
    ],
  ],
  has_left_family: [
    [
      `EXISTS (SELECT FROM public.planned_return p JOIN public.planned_return n ON n.party_id = p.party_id AND n.return_id <> p.return_id
                  WHERE p.return_id = of_return AND ${BY_A_TOKEN}
                    AND NOT EXISTS (SELECT FROM public.closing c WHERE c.return_id = n.return_id AND NOT public.is_retracted(c.return_id, c.act_id)))`,
      'public.is_replaced_file(of_return)',
    ],
  ],
});

/**
 * An officer withdrew a mother's return and registered her alone: she flew and her child stayed, without a senior officer (G-14) and
 * without an assessment of family life (SG-27). And a child on her passport whose file was closed counted as her own earlier file.
 */
export class FamilyOfTheOldFile1780600000000 implements MigrationInterface {
  readonly name = 'FamilyOfTheOldFile1780600000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;${CREATE}`);
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
    // What was let through before is looked at now.
    await db.query('SELECT hold_linked_files(ARRAY(SELECT DISTINCT f.return_id FROM earlier_file f ORDER BY 1))');
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
    await db.query(`DROP FUNCTION ${FUNCTIONS}`);
  }
}
