import type pg from 'pg';

const PAGES = `SELECT sum(pg_stat_get_xact_blocks_fetched(oid))::int AS pages FROM pg_class WHERE relnamespace = 'public'::regnamespace`;

/**
 * Counts the table and index pages that `work` reads through `client`, including in functions, with the services' planner settings. Its
 * writes are rolled back.
 */
export async function pagesReadBy(client: pg.ClientBase, work: () => Promise<unknown>): Promise<number> {
  const soFar = async (): Promise<number> => (await client.query<{ pages: number }>(PAGES)).rows[0]?.pages ?? NaN;
  await client.query('BEGIN; SET LOCAL enable_seqscan = off; SET LOCAL jit = off; SET LOCAL plan_cache_mode = auto');
  try {
    const before = await soFar();
    await work();
    return (await soFar()) - before;
  } finally {
    await client.query('ROLLBACK');
  }
}
