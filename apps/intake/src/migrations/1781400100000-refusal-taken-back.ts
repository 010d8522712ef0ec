import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const NOT_RETRACTED = 'AND NOT public.is_retracted(of_return, d.act_id)';
const DECISIONS = `'decisions', (`;
const LAST_REFUSED = `'lastRefusedAt', (SELECT extract(epoch FROM max(x.decided_at))::float8 * 1000 FROM decision x
              WHERE x.return_id = p.return_id AND x.outcome = 'refuse'),
           `;

const CHANGES = Object.entries<Change[]>({
  is_refused_before: [
    [`d.revision < of_revision AND d.outcome = 'refuse'`, `d.outcome = 'refuse'`],
    [NOT_RETRACTED, 'AND (d.revision < of_revision OR public.is_retracted(of_return, d.act_id))'],
  ],
  is_refused_since: [[`d.outcome = 'refuse' ${NOT_RETRACTED}`, `d.outcome = 'refuse'`]],
  case_standing: [[DECISIONS, `${LAST_REFUSED}${DECISIONS}`]],
});

const LOOK_AGAIN = `
DO $$
DECLARE
  ids CONSTANT uuid[] := ARRAY(SELECT DISTINCT d.return_id FROM decision d JOIN act t ON t.retracts = d.act_id
                                WHERE d.outcome = 'refuse' ORDER BY 1);
BEGIN
  PERFORM settle_approvals(ids);
  -- Whose turn it is changes too, where an approval was suspended already or a first signature waits again.
  UPDATE planned_return SET next_change_at = guard_now() WHERE return_id = ANY (ids) AND state IN ('suspended', 'ready-for-decision');
END $$;`;

/** A senior officer could call their own refusal a mistake, and then approve alone, or confirm the approval from before it. */
export class RefusalTakenBack1781400100000 implements MigrationInterface {
  readonly name = 'RefusalTakenBack1781400100000';

  async up(db: QueryRunner): Promise<void> {
    await db.query('DO $$ BEGIN LOCK TABLE planned_return IN EXCLUSIVE MODE; END $$');
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
    await db.query(LOOK_AGAIN);
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
  }
}
