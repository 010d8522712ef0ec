import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';
const UNDECIDED = "'under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'suspended'";

const FUNCTIONS = `
-- Whether a first signature waits in vain: a second one, given now, would make no approval of it.
CREATE FUNCTION is_proposer_barred(of_return uuid, of_revision int, of_attempt int) RETURNS boolean ${OWN} AS $$
BEGIN
  IF EXISTS (SELECT FROM public.approval a
              WHERE a.return_id = of_return AND a.decision_revision = of_revision AND a.attempt = of_attempt AND a.kind = 'decided') THEN
    RETURN false;
  END IF;
  RETURN EXISTS (SELECT FROM public.decision d
                  WHERE d.return_id = of_return AND d.revision = of_revision AND d.attempt = of_attempt AND d.step = 'first'
                    AND public.eyes_of(of_return, d.decided_by) && public.other_sides(of_return, of_revision, of_attempt, d.step));
END $$;

-- Judges anew what was signed by the persons behind these accounts, or by whoever counts as one with them on a case.
CREATE FUNCTION settle_signatures(linked text[]) RETURNS void ${OWN} AS $$
DECLARE
  accounts CONSTANT text[] := ARRAY(
    SELECT DISTINCT unnest(s.same) FROM unnest(linked) l (account), public.accounts_of_person(l.account) s (same) WHERE cardinality(s.same) > 1);
  ids uuid[];
BEGIN
  -- Most claims name a person who has one account.
  IF accounts = '{}' THEN RETURN; END IF;
  PERFORM public.require_read_committed();
  ids := ARRAY(
    SELECT p.return_id FROM public.planned_return p
     WHERE p.state IN ('approved', ${UNDECIDED}) AND EXISTS (
       SELECT FROM public.decision d WHERE d.return_id = p.return_id AND d.outcome = 'approve'
          AND CASE WHEN EXISTS (SELECT FROM public.assignment x WHERE x.return_id = p.return_id AND x.kind = 'deputy')
                   THEN public.eyes_of(p.return_id, d.decided_by) && accounts ELSE d.decided_by = ANY (accounts) END)
     ORDER BY p.return_id FOR UPDATE);
  PERFORM public.settle_approvals(ids);
  -- Whose turn it is may change also where no approval falls.
  UPDATE public.planned_return p SET guard_version = p.guard_version + 1, next_change_at = public.guard_now()
   WHERE p.return_id = ANY (ids) AND p.state <> 'approved';
END $$;

CREATE FUNCTION settle_linked_accounts() RETURNS trigger ${OWN} AS $$
BEGIN
  PERFORM public.settle_signatures(ARRAY(SELECT l.user_id FROM linked l));
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION is_proposer_barred, settle_signatures, settle_linked_accounts FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_proposer_barred TO intake_acts, intake_projections, intake_worker;
CREATE TRIGGER account_person_settles AFTER INSERT ON account_person REFERENCING NEW TABLE AS linked
  FOR EACH STATEMENT EXECUTE FUNCTION settle_linked_accounts();`;

const ROLE = "'decidedRole', x.decided_role,";
const WITH_BAR = `${ROLE}
               'isBarred', CASE WHEN p.state IN (${UNDECIDED}) AND x.revision = p.revision AND x.step = 'first' AND x.outcome = 'approve'
                 THEN public.is_proposer_barred(x.return_id, x.revision, x.attempt) ELSE false END,`;

/** The guard counted such a signature no more, but the case stayed approved, or waited for a second one, and could not be decided anew. */
export class BarredAfterSigning1781800100100 implements MigrationInterface {
  readonly name = 'BarredAfterSigning1781800100100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;${FUNCTIONS}${inFunction('case_standing', ROLE, WITH_BAR)}
SELECT settle_signatures(ARRAY(SELECT DISTINCT user_id FROM account_person));
UPDATE planned_return SET next_change_at = guard_now() WHERE 'T-06' = ANY (state_reasons);`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('case_standing', WITH_BAR, ROLE)}
DROP TRIGGER account_person_settles ON account_person;
DROP FUNCTION is_proposer_barred, settle_signatures, settle_linked_accounts;`);
  }
}
