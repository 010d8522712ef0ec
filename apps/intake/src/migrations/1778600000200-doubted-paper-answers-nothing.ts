import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ANSWERS = "n.kind = e.kind AND n.outcome = 'favourable'";
const UNDOUBTED = `${ANSWERS} AND (n.issuer_role <> 'partner' OR NOT EXISTS (
  SELECT FROM public.stop doubt WHERE doubt.return_id = of_return AND doubt.cause = 'papers-in-doubt' AND NOT EXISTS (
    SELECT FROM public.stop_end looked WHERE looked.stop_id = doubt.stop_id AND NOT public.is_retracted(of_return, looked.act_id))))`;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['open_questions', ANSWERS, UNDOUBTED],
  ['hold_for_partners_papers', "p.state NOT IN ('draft', 'withdrawn')", "p.state <> 'draft'"],
] as const;

/** The word of a partner that she named as linked to her traffickers went on answering a finding on her old file, and her next was not halted. */
export class DoubtedPaperAnswersNothing1778600000200 implements MigrationInterface {
  readonly name = 'DoubtedPaperAnswersNothing1778600000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}
SELECT hold_for_earlier_files(ARRAY(SELECT DISTINCT s.return_id FROM stop s WHERE s.cause = 'papers-in-doubt'));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join(''));
  }
}
