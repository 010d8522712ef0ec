import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ADULT = 'AND public.is_reviewed_as_adult(p.return_id)';
const STILL_WITH_IT = `${ADULT}
       AND ((public.live_departure(p.return_id)).departure_id IS NULL OR EXISTS (
         SELECT FROM public.journey_return r
          WHERE r.return_id = of_return AND r.version = (SELECT max(j.version) FROM public.journey j WHERE j.journey_id = r.journey_id)
            AND public.has_boarded(p.return_id, r.journey_id)))`;

/** Nobody waits for a father who has left: the child that named him looked cleared to its mother, she left too, and it was kept at the gate. */
export class ParentGoneAhead1770700000601 implements MigrationInterface {
  readonly name = 'ParentGoneAhead1770700000601';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('is_named_parent_gone', ADULT, STILL_WITH_IT));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('is_named_parent_gone', STILL_WITH_IT, ADULT));
  }
}
