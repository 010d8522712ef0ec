import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const REFUSE = `
-- For a trigger whose WHEN says it all.
CREATE FUNCTION refuse_row() RETURNS trigger ${OWN} AS $$
BEGIN
  RAISE EXCEPTION '%', TG_ARGV[0] USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
END $$;`;

const PERSONS = `
CREATE FUNCTION refuse_unreviewed_persons() RETURNS trigger ${OWN} AS $$
DECLARE
  reviewed jsonb;
  travelling jsonb;
BEGIN
  SELECT jsonb_path_query_array(v.persons, '$[*].personRef') INTO reviewed
    FROM public.return_revision v WHERE v.return_id = NEW.return_id AND v.revision = NEW.revision;
  travelling := to_jsonb(ARRAY(SELECT n.person_ref FROM public.person n WHERE n.return_id = NEW.return_id AND n.left_at IS NULL));
  -- The service writes no revision that names nobody; whoever makes one up could as well make up what it says of each.
  IF reviewed <> '[]' AND NOT (reviewed @> travelling AND reviewed <@ travelling) THEN
    RAISE EXCEPTION 'The return is not cleared: G-02, persons-not-reviewed' USING ERRCODE = 'check_violation', CONSTRAINT = 'persons_reviewed';
  END IF;
  RETURN NEW;
END $$;
-- By their names after the triggers that lock the case and insist on its current revision.
CREATE TRIGGER approval_of_reviewed_persons BEFORE INSERT ON approval FOR EACH ROW EXECUTE FUNCTION refuse_unreviewed_persons();
CREATE TRIGGER departure_of_reviewed_persons BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT NEW.outside) EXECUTE FUNCTION refuse_unreviewed_persons();
CREATE TRIGGER person_left_for_good BEFORE UPDATE OF left_at ON person FOR EACH ROW WHEN (OLD.left_at IS NOT NULL AND NEW.left_at IS NULL)
  EXECUTE FUNCTION refuse_row('Who was taken off a return is entered anew');`;

const withItsRevision = (table: string): string => `
CREATE TRIGGER ${table}_with_its_revision AFTER INSERT ON ${table} REFERENCING NEW TABLE AS filed FOR EACH STATEMENT
  EXECUTE FUNCTION refuse_late_papers();
CREATE CONSTRAINT TRIGGER ${table}_not_ahead AFTER INSERT ON ${table} DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.revision > 1)
  EXECUTE FUNCTION refuse_paper_ahead();`;

const PAPERS = `
-- Guards read the papers of a revision that never becomes current, and no review does.
CREATE FUNCTION refuse_paper_ahead() RETURNS trigger ${OWN} AS $$
BEGIN
  IF NOT pg_has_role(session_user, current_user, 'MEMBER')
     AND NEW.revision > (SELECT p.revision FROM public.planned_return p WHERE p.return_id = NEW.return_id) THEN
    RAISE EXCEPTION 'The revision of a paper becomes current with it' USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION refuse_late_papers() RETURNS trigger ${OWN} AS $$
BEGIN
  -- The owner, who could drop the trigger, may mend history.
  IF pg_has_role(session_user, current_user, 'MEMBER') THEN RETURN NULL; END IF;
  IF EXISTS (
    SELECT FROM (SELECT DISTINCT x.return_id, x.revision FROM filed x OFFSET 0) f
     -- What comes in one transaction with its revision is never refused, not even for a review that claims to know it already.
     WHERE CASE WHEN (SELECT v.xmin FROM public.return_revision v WHERE v.return_id = f.return_id AND v.revision = f.revision) = pg_current_xact_id()::xid THEN false
           ELSE f.revision < (SELECT p.revision FROM public.planned_return p WHERE p.return_id = f.return_id)
             OR f.revision <= (SELECT max(r.revision) FROM public.risk_review r WHERE r.return_id = f.return_id) END) THEN
    RAISE EXCEPTION 'A paper is filed or taken back by a new revision' USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
  END IF;
  RETURN NULL;
END $$;${withItsRevision('evidence')}${withItsRevision('evidence_retraction')}`;

/** No CHECK: that would be asked again of an old row when it is erased. */
const DESTINATION = `
CREATE TRIGGER return_revision_one_destination BEFORE INSERT ON return_revision FOR EACH ROW
  WHEN (NEW.destination_country IS DISTINCT FROM nullif(NEW.facts ->> 'destinationCountry', 'unknown')
     OR NEW.destination_region IS DISTINCT FROM nullif(NEW.facts ->> 'destinationRegion', 'unknown'))
  EXECUTE FUNCTION refuse_row('The destination is that of the facts');`;

/** Refused, not stamped: the verifier compares the hour with the log. Clocks may differ by as much as for a departure. */
const LIFTS = `
CREATE TRIGGER lift_not_ahead BEFORE INSERT ON lift FOR EACH ROW WHEN (NEW.signed_at > guard_now() + interval '5 minutes')
  EXECUTE FUNCTION refuse_row('A lift is not dated in the future');`;

/** With the role of requests, persons, papers and destination could be made to differ from what was reviewed, and a lift outlast any review. */
export class AsItWasReviewed1780800000100 implements MigrationInterface {
  readonly name = 'AsItWasReviewed1780800000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${REFUSE}${PERSONS}${PAPERS}${DESTINATION}${LIFTS}
REVOKE ALL ON FUNCTION refuse_row, refuse_unreviewed_persons, refuse_paper_ahead, refuse_late_papers FROM PUBLIC;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`DROP FUNCTION refuse_row, refuse_unreviewed_persons, refuse_paper_ahead, refuse_late_papers CASCADE`);
  }
}
