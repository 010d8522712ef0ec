import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const FACTS = 'UNION SELECT (SELECT v.act_id FROM public.return_revision v';

/** Whatever another file of hers says: a `yes` there may be of the first time. `is_denied_elsewhere` adds those on which she goes along. */
const AGAIN_AND_FACTS = `UNION SELECT a.act_id FROM public.planned_return p JOIN public.return_revision c USING (return_id, revision)
            JOIN public.act a ON a.return_id = p.return_id CROSS JOIN jsonb_array_elements_text(a.payload -> 'happenedAgain') again (fact)
           WHERE p.return_id = of_return AND c.facts ->> again.fact = 'yes' AND (public.is_denied_elsewhere(of_return, again.fact, 'yes') OR EXISTS (
             SELECT FROM public.own_files(of_return) f JOIN public.planned_return o ON o.return_id = f.file_id WHERE o.organisation = p.organisation))
    ${FACTS}`;

/** A danger that happens again changes no fact, so that another file of hers would go on without a look. */
export class HappenedAgain1782100000000 implements MigrationInterface {
  readonly name = 'HappenedAgain1782100000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('open_questions', FACTS, AGAIN_AND_FACTS));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('open_questions', AGAIN_AND_FACTS, FACTS));
  }
}
