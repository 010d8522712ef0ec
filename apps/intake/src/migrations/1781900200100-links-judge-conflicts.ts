import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const SIGNATURES = `SELECT FROM public.decision d WHERE d.return_id = p.return_id AND d.outcome = 'approve'`;
const IS_THEIRS = `CASE WHEN EXISTS (SELECT FROM public.assignment x WHERE x.return_id = p.return_id AND x.kind = 'deputy')
                   THEN public.eyes_of(p.return_id, d.decided_by) && accounts ELSE d.decided_by = ANY (accounts) END`;
const SETTLE = 'PERFORM public.settle_approvals(ids);';

/** Of the return `p`. An approval that a review carried on is still that of whoever re-confirmed it. */
const BARRED_CONFIRMER = `
       SELECT FROM (SELECT x.confirmed_by, x.granted_at FROM public.approval x
                     WHERE x.return_id = p.return_id AND x.kind <> 'carried' ORDER BY x.seq DESC LIMIT 1) c
        WHERE CASE WHEN c.confirmed_by IS NULL THEN false
                   WHEN c.confirmed_by = ANY (accounts) OR EXISTS (SELECT FROM public.assignment y WHERE y.return_id = p.return_id AND y.kind = 'deputy')
                   THEN public.eyes_of(p.return_id, c.confirmed_by, c.granted_at) && public.other_sides(p.return_id, NULL, NULL, NULL) END`;

const CHANGES: readonly Change[] = [
  // CASE, so that the other sides are read only of what these accounts signed. A second signature may be under way: its lock is waited for.
  [
    IS_THEIRS,
    `CASE WHEN ${IS_THEIRS}
              THEN p.state = 'ready-for-decision'
                OR public.eyes_of(p.return_id, d.decided_by) && public.other_sides(p.return_id, d.revision, d.attempt, d.step) END`,
  ],
  [
    SIGNATURES,
    `${BARRED_CONFIRMER}
       UNION ALL ${SIGNATURES}`,
  ],
  [
    SETTLE,
    `${SETTLE}
  PERFORM public.suspend_approval(p.return_id, a.approval_id, '{G-01,separation-of-duties}') FROM unnest(ids) p (return_id)
    CROSS JOIN LATERAL (SELECT x.approval_id FROM public.approval x WHERE x.return_id = p.return_id ORDER BY x.seq DESC LIMIT 1) a
    WHERE NOT EXISTS (SELECT FROM public.approval_suspension s WHERE s.return_id = p.return_id AND s.approval_id = a.approval_id)
      AND EXISTS (${BARRED_CONFIRMER});`,
  ],
];

/** A link locked and judged all that its person had signed, before an account's first request could go on; and it missed who only re-confirmed. */
export class LinksJudgeConflicts1781900200100 implements MigrationInterface {
  readonly name = 'LinksJudgeConflicts1781900200100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;${changed('settle_signatures', CHANGES)}
SELECT settle_signatures(ARRAY(SELECT DISTINCT user_id FROM account_person));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('settle_signatures', undone(CHANGES)));
  }
}
