import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const FINDINGS = 'UNION SELECT e.act_id FROM public.evidence e';
const LOOKS_AND_FINDINGS = `UNION SELECT c.act_id FROM public.recheck c
           WHERE c.return_id = of_return AND c.outcome = 'fails' AND c.recheck_id = ANY (public.looks_awaiting_paper(of_return))
    ${FINDINGS}`;

/** Found unfit, or held by a court, on a file without an approval, she was approved on another one by the certificate from before. */
export class UnfitOnAnotherFile1776300000200 implements MigrationInterface {
  readonly name = 'UnfitOnAnotherFile1776300000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;
${inFunction('open_questions', FINDINGS, LOOKS_AND_FINDINGS)}
CREATE TRIGGER recheck_holds_namesakes AFTER INSERT ON recheck FOR EACH ROW
  WHEN (NEW.outcome = 'fails' AND NEW.kind IN ('fitness', 'litigation')) EXECUTE FUNCTION hold_namesakes();

-- What was let through before is looked at now.
SELECT hold_for_earlier_files(ARRAY(SELECT DISTINCT c.return_id FROM recheck c WHERE c.outcome = 'fails'));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`DROP TRIGGER recheck_holds_namesakes ON recheck;
${inFunction('open_questions', LOOKS_AND_FINDINGS, FINDINGS)}`);
  }
}
