import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const REFUSED = 'IF public.is_refused_since(NEW.return_id, before.decision_revision, before.attempt) THEN';
const UNANSWERED = `IF EXISTS (
        SELECT FROM (SELECT o.code FROM public.open_safeguards(NEW.return_id, NEW.recorded_at) o WHERE o.rank = 0
                     UNION SELECT rtrim(f.code, '?') FROM unnest(r.factors) f (code) WHERE r.overall_level <> 'standard') asked
         WHERE NOT EXISTS (SELECT FROM public.decision d CROSS JOIN LATERAL jsonb_array_elements(d.answers) a (answer)
                            WHERE d.return_id = NEW.return_id AND d.revision = before.decision_revision AND d.attempt = before.attempt AND d.outcome = 'approve'
                              AND rtrim(a.answer ->> 'code', '?') = asked.code AND length(trim(a.answer ->> 'text')) > 0)) THEN
        obstacles := obstacles || 'unanswered'::text;
      END IF;
      ${REFUSED}`;

/**
 * Who re-confirms an approval gives no answers: where an open advisory safeguard or a factor counted (domain reference 5.1, 7.4) asks for one
 * that the decision does not hold, the case is decided anew.
 */
export class AnswersAskedNow1769300005100 implements MigrationInterface {
  readonly name = 'AnswersAskedNow1769300005100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('refuse_uncleared_approval', REFUSED, UNANSWERED));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('refuse_uncleared_approval', UNANSWERED, REFUSED));
  }
}
