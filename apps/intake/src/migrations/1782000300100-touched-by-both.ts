import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const OPEN = `p.state IN ('approved', 'under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'suspended')`;

/** Whomever `eyes_of` or `other_sides` can name for the return `p` must be found here, also who acted on another file of hers. */
const ACCOUNTS_ON_IT = `
         SELECT x.recorded_by FROM public.act x WHERE x.return_id = p.return_id
         UNION ALL SELECT x.issuer_user FROM public.evidence x WHERE x.return_id = p.return_id
         UNION ALL SELECT x.user_id FROM public.case_access x WHERE x.return_id = p.return_id
         UNION ALL SELECT x.assignee FROM public.assignment x WHERE x.return_id = p.return_id
         UNION ALL SELECT x.recorded_by FROM public.person_token here
           JOIN public.person_token there ON there.token = here.token AND there.return_id <> here.return_id AND there.identifying
           JOIN public.act x ON x.return_id = there.return_id WHERE here.return_id = p.return_id AND here.identifying`;

const FIRST = 'PERFORM public.require_read_committed();';
const CHANGES: readonly Change[] = [
  [`WHERE ${OPEN} AND EXISTS (`, `WHERE p.return_id = ANY (ids) AND ${OPEN} AND EXISTS (`],
  [
    FIRST,
    `${FIRST}
  -- A link changes nothing where only one of the accounts appears.
  ids := ARRAY(
    WITH signed AS MATERIALIZED (
      SELECT p.return_id FROM public.planned_return p WHERE ${OPEN} AND p.return_id IN (
        SELECT x.return_id FROM public.decision x WHERE x.decided_by = ANY (accounts)
        UNION SELECT x.return_id FROM public.approval x WHERE x.confirmed_by = ANY (accounts)
        UNION SELECT x.return_id FROM public.assignment x JOIN public.decision USING (return_id) WHERE x.kind = 'deputy'))
    SELECT p.return_id FROM signed p
     WHERE (SELECT min(t.account) <> max(t.account) FROM (${ACCOUNTS_ON_IT}) t (account) WHERE t.account = ANY (accounts)));`,
  ],
];

/** A link judged every open return that its person had signed. Judging all links anew finds what was signed in the moment of one. */
export class TouchedByBoth1782000300100 implements MigrationInterface {
  readonly name = 'TouchedByBoth1782000300100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;${changed('settle_signatures', CHANGES)}
SELECT settle_signatures(ARRAY(SELECT DISTINCT user_id FROM account_person));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('settle_signatures', undone(CHANGES)));
  }
}
