import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/**
 * Who stands by her on the one file and was never let into the other, within one authority: before another they have no mandate. A child
 * that goes along has its guardian on its own file while that goes on.
 */
const LEFT_ON_FILE = `
    UNION SELECT md5(of_return::text || c.role)::uuid FROM public.case_access c
     WHERE c.return_id = of_return AND c.role IN ('representative', 'guardian') AND c.ended_at IS NULL
       AND NOT EXISTS (SELECT FROM public.case_access t WHERE (t.return_id, t.user_id, t.role) = (going, c.user_id, c.role))
       AND (is_ended OR public.have_one_principal(going, c.return_id))
       AND (SELECT count(DISTINCT p.organisation) FROM public.planned_return p WHERE p.return_id IN (of_return, going)) = 1`;

/** What an objection had won on a plan that is given up. */
const WON = `
    UNION SELECT r.act_id FROM public.objection_resolution r JOIN public.planned_return p USING (return_id)
           WHERE r.return_id = of_return AND r.outcome = 'answered' AND p.state IN ('withdrawn', 'closed')
             AND (public.live_departure(r.return_id)).departure_id IS NULL`;

const after = (text: string, added: string): Change => [text, `${text}${added}`];

const CHANGES = Object.entries<Change[]>({
  left_for: [after('WHERE public.stays_behind(id, going)', LEFT_ON_FILE)],
  open_questions: [
    after('UNION SELECT unnest(public.harm_reported(of_return))', WON),
    // The last of the grave and major risk factors (RF-07, RF-12, RF-13).
    after(
      'JOIN (VALUES ',
      `('childSituation', 'separated'), ('childSituation', 'unaccompanied'), ('recruitedInReturnRegion', 'yes'), ('familySupport', 'none'), `,
    ),
    after('m.fact NOT IN (', `'childSituation', 'recruitedInReturnRegion', `),
  ],
  was_represented: [
    [
      'c.return_id = of_return',
      `c.return_id = ANY (of_return || ARRAY(
      SELECT s.file_id FROM public.files_here(of_return) s JOIN public.person n ON n.person_ref = s.there JOIN public.planned_return p USING (return_id)
       WHERE n.role = 'principal' AND n.erased_at IS NULL AND (s.as_principals OR p.state IN ('withdrawn', 'closed'))))`,
    ],
  ],
  freers_elsewhere: [
    after(
      `WHERE o.return_id = f.file_id AND o.outcome <> 'upheld'`,
      `
    UNION SELECT a.recorded_by, a.act_id FROM public.recheck c JOIN public.act a ON a.return_id = c.return_id AND a.retracts = c.act_id
     WHERE c.return_id = f.file_id AND c.outcome = 'fails' AND c.kind <> 'papers-and-plan'`,
    ),
  ],
});

/**
 * One officer could be rid of her lawyer, and of what an upheld objection had changed, by withdrawing the return and registering it anew.
 * And whoever had taken back a failed look, and so did not sign, could sign the new file.
 */
export class NotShedWithTheOldFile1780600000001 implements MigrationInterface {
  readonly name = 'NotShedWithTheOldFile1780600000001';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;${CHANGES.map(([name, changes]) => changed(name, changes)).join('')}`);
    // What was let through before is looked at now.
    await db.query('SELECT hold_linked_files(ARRAY(SELECT DISTINCT f.return_id FROM earlier_file f ORDER BY 1))');
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
  }
}
