import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const FUNCTION = `
-- Who took back a last look that failed, or the word that somebody had not understood. Asked of whoever signs now: taking it back suspends.
CREATE FUNCTION takers_of_noes(of_return uuid) RETURNS text[]
  LANGUAGE plpgsql VOLATILE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT a.recorded_by FROM public.act a WHERE a.return_id = of_return AND a.retracts IN (
      SELECT c.act_id FROM public.recheck c WHERE c.return_id = of_return AND c.outcome = 'fails'
      UNION ALL SELECT n.act_id FROM public.notified n WHERE n.return_id = of_return AND NOT n.understood));
END $$;
REVOKE ALL ON FUNCTION takers_of_noes FROM PUBLIC;`;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['refuse_both_sides', 'public.enders_of_orders(NEW.return_id)', 'public.takers_of_noes(NEW.return_id)'],
  ['barred_from', 'public.enders_of_orders(of_return)', 'public.takers_of_noes(of_return)'],
].map(([name = '', before = '', more = '']) => [name, before, `${more} || ${before}`] as const);

/** One officer could take back a colleague's "unfit" or "a court has ordered it", which only a new paper answers, and let the person leave. */
export class NoTakenBack1775000000200 implements MigrationInterface {
  readonly name = 'NoTakenBack1775000000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${FUNCTION}
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION takers_of_noes;`);
  }
}
