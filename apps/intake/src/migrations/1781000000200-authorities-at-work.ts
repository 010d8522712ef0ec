import type { MigrationInterface, QueryRunner } from 'typeorm';

/** An authority that was dissolved or renamed stayed known, and a case that was handed to it could be fetched back by nobody. */
export class AuthoritiesAtWork1781000000200 implements MigrationInterface {
  readonly name = 'AuthoritiesAtWork1781000000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION authorities_at_work(since timestamptz) RETURNS SETOF text LANGUAGE sql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
  SELECT DISTINCT organisation FROM public.account WHERE grade IS NOT NULL AND seen_at >= since ORDER BY organisation LIMIT 1000
$$;
REVOKE ALL ON FUNCTION authorities_at_work FROM PUBLIC;
GRANT EXECUTE ON FUNCTION authorities_at_work TO intake_acts;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION authorities_at_work');
  }
}
