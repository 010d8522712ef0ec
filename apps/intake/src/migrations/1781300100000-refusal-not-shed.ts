import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const PLPGSQL = 'LANGUAGE plpgsql VOLATILE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';
const NAMES = 'is_refused_before, is_approved_after';
const FUNCTIONS = `
CREATE FUNCTION is_refused_before(of_return uuid, of_revision int) RETURNS boolean ${PLPGSQL} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.decision d WHERE d.return_id = of_return AND d.revision < of_revision AND d.outcome = 'refuse'
                    AND NOT public.is_retracted(of_return, d.act_id));
END $$;
-- By two signatures, of which none was taken back; or by one, where she has left on it.
CREATE FUNCTION is_approved_after(of_return uuid, of_revision int, of_attempt int) RETURNS boolean ${PLPGSQL} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.approval a
                  WHERE a.return_id = of_return AND (a.decision_revision, a.attempt) > (of_revision, of_attempt)
                    AND (EXISTS (SELECT FROM public.decision d WHERE d.return_id = of_return AND d.revision = a.decision_revision
                                    AND d.attempt = a.attempt AND d.step = 'second')
                         OR EXISTS (SELECT FROM public.departure x WHERE x.return_id = of_return AND x.approval_id = a.approval_id))
                    AND NOT EXISTS (SELECT FROM public.decision d WHERE d.return_id = of_return AND d.revision = a.decision_revision
                                       AND d.attempt = a.attempt AND public.is_retracted(of_return, d.act_id)));
END $$;
REVOKE ALL ON FUNCTION ${NAMES} FROM PUBLIC;`;

const likeALift = (of: string): Change => [`public.has_lift(${of})`, `public.has_lift(${of}) OR public.is_refused_before(${of})`];

const DECISIONS = 'FROM public.decision x WHERE x.return_id = of_return';
const NOT_OVERRULED: Change = [
  DECISIONS,
  `${DECISIONS} AND x.outcome = 'refuse' AND NOT public.is_approved_after(of_return, x.revision, x.attempt)`,
];

const REFUSAL = `d WHERE d.outcome = 'refuse'`;
// Only of a file that has ended: while it is open, the question is answered there, and her relatives need not be halted for it.
const SENT_BACK = `
    UNION SELECT q.act_id FROM public.decision d JOIN public.planned_return p USING (return_id) JOIN public.act q ON q.retracts = d.act_id
           WHERE d.return_id = of_return AND p.state IN ('withdrawn', 'closed') AND q.payload ->> 'reason' = 'question'
             AND NOT public.is_approved_after(of_return, d.revision, d.attempt)`;

const CHANGES = Object.entries<Change[]>({
  account_signature_obstacles: [likeALift('of_return, of_revision')],
  refuse_uncleared_approval: [likeALift('NEW.return_id, p.revision')],
  file_outcome: [NOT_OVERRULED],
  open_questions: [NOT_OVERRULED, [REFUSAL, `${REFUSAL}${SENT_BACK}`]],
});

const LOOK_AGAIN = `
DO $$
DECLARE
  ids CONSTANT uuid[] := ARRAY(SELECT DISTINCT d.return_id FROM decision d LEFT JOIN act q ON q.retracts = d.act_id
                                WHERE d.outcome = 'refuse' OR q.payload ->> 'reason' = 'question' ORDER BY 1);
BEGIN
  PERFORM settle_approvals(ids);
  PERFORM hold_for_earlier_files(ids);
  -- Whose turn it is changes too, where an approval was suspended already.
  UPDATE planned_return SET next_change_at = guard_now() WHERE return_id = ANY (ids) AND state = 'suspended';
END $$;`;

/**
 * Any revision opens a refused case again, a corrected spelling too, and one officer could then approve it. A mere first signature hid
 * the refusal from her next file, which never heard of a question with which a proposal was sent back.
 */
export class RefusalNotShed1781300100000 implements MigrationInterface {
  readonly name = 'RefusalNotShed1781300100000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;${FUNCTIONS}`);
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
    await db.query(LOOK_AGAIN);
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
    await db.query(`DROP FUNCTION ${NAMES}`);
  }
}
