import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const NOTHING_HOLDS = 'RETURN NULL;';
/** Of what came before the closing, a senior officer knew who closed. That nobody was reached is silence, not danger. */
const DANGER_HOLDS = `IF EXISTS (SELECT FROM public.arrival_event e
    WHERE e.return_id = of_return AND e.received_at > public.guard_now() - interval '12 months'
      AND (e.kind = 'concern' OR e.detail @> '{"condition": "concern"}' OR e.detail @> '{"signsOfDanger": true}'
           OR e.detail @> '{"adverse": true}' AND NOT e.detail @> '{"notReached": true}')
      AND e.received_at >= (SELECT max(c.recorded_at) FROM public.closing c
                             WHERE c.return_id = of_return AND NOT public.is_retracted(c.return_id, c.act_id))) THEN RETURN 'danger'; END IF;
  ${NOTHING_HOLDS}`;
const OPEN_AGAIN = 'DELETE FROM public.erasure e WHERE e.erasure_id = of_erasure AND is_open';
const HELD_SINCE = `DELETE FROM public.erasure e WHERE e.erasure_id = of_erasure AND e.cause = 'retention' AND e.contents_erased_at IS NULL
     AND e.part IN ('file', 'person') AND public.retention_hold(e.return_id) IS NOT NULL;
  IF FOUND THEN RETURN true; END IF;
  ${OPEN_AGAIN}`;

/**
 * A partner reported danger on a closed case, and the file went on its day while monitors were looking for her. It stays for a year from
 * the report, as from a closing; also where its erasure was planned already and waited for its turn.
 */
export class DangerKeepsTheFile1777100000100 implements MigrationInterface {
  readonly name = 'DangerKeepsTheFile1777100000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('retention_hold', NOTHING_HOLDS, DANGER_HOLDS) + inFunction('lapse_erasure', OPEN_AGAIN, HELD_SINCE));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('lapse_erasure', HELD_SINCE, OPEN_AGAIN) + inFunction('retention_hold', DANGER_HOLDS, NOTHING_HOLDS));
  }
}
