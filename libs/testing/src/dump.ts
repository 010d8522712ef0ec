import pg from 'pg';

/** Returns every row of every table except those named, as a dump would hold it. PostgreSQL's own files compress long values. */
export async function dumpOf(url: string, without: readonly string[] = []): Promise<string> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    const { rows } = await client.query<{ name: string }>(
      `SELECT quote_ident(tablename) AS name FROM pg_tables WHERE schemaname = 'public' AND tablename <> ALL ($1)`,
      [without],
    );
    const parts: string[] = [];
    for (const { name } of rows)
      parts.push(...(await client.query<{ row: string }>(`SELECT t::text AS row FROM ${name} t`)).rows.map(({ row }) => row));
    return parts.join('\n');
  } finally {
    await client.end();
  }
}
