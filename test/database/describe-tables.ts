import pg from 'pg';

/** Read from the catalogue, because the output of pg_dump differs between PostgreSQL versions. */
const TABLES = String.raw`
  SELECT concat_ws(E'\n',
    '-- ' || obj_description(t.oid, 'pg_class'),
    format(E'CREATE TABLE %I (\n%s\n);', t.relname, (
      SELECT string_agg(line, E',\n' ORDER BY position, name) FROM (
        SELECT a.attnum AS position, a.attname AS name, concat(
          '  -- ' || col_description(t.oid, a.attnum) || E'\n', '  ', quote_ident(a.attname), ' ', format_type(a.atttypid, a.atttypmod),
          CASE WHEN a.attnotnull THEN ' NOT NULL' END,
          CASE WHEN a.attidentity <> '' THEN ' GENERATED AS IDENTITY' END,
          CASE WHEN a.attgenerated <> '' THEN ' GENERATED ALWAYS AS (' || pg_get_expr(d.adbin, t.oid, true) || ') STORED'
               ELSE ' DEFAULT ' || pg_get_expr(d.adbin, t.oid, true) END) AS line
        FROM pg_attribute a LEFT JOIN pg_attrdef d ON d.adrelid = t.oid AND d.adnum = a.attnum
        WHERE a.attrelid = t.oid AND a.attnum > 0 AND NOT a.attisdropped
        UNION ALL
        SELECT 10000, k.conname, format('  CONSTRAINT %I %s', k.conname, pg_get_constraintdef(k.oid, true))
        FROM pg_constraint k WHERE k.conrelid = t.oid AND k.contype NOT IN ('n', 't')
      ) lines)),
    (SELECT string_agg(pg_get_indexdef(i.indexrelid, 0, true) || ';', E'\n' ORDER BY i.indexrelid::regclass::text COLLATE "C") FROM pg_index i
     WHERE i.indrelid = t.oid AND NOT EXISTS (SELECT FROM pg_constraint k WHERE k.conrelid = t.oid AND k.conindid = i.indexrelid AND k.contype <> 'f'))
  ) AS definition
  FROM pg_class t WHERE t.relnamespace = 'public'::regnamespace AND t.relkind = 'r' ORDER BY t.relname`;

/** The columns, constraints and indexes of every table, as SQL for people to read. */
export async function describeTables(url: string): Promise<string> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    const { rows } = await client.query<{ definition: string }>(TABLES);
    return rows.map(({ definition }) => definition).join('\n\n');
  } finally {
    await client.end();
  }
}
