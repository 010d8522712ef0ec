/** Bulk-loads copies of one case into every service's database. Registering 100,000 complete files would take too long. */

const TABLES = `
  SELECT table_name AS name, json_agg(json_build_object('name', column_name, 'type', data_type) ORDER BY ordinal_position) AS columns,
         max(column_name::text) FILTER (WHERE column_name IN ('return_id', 'case_ref')) AS key
    FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
   WHERE table_schema = 'public' AND table_type = 'BASE TABLE' AND is_generated = 'NEVER' AND is_identity = 'NO'
   GROUP BY table_name HAVING bool_or(column_name IN ('return_id', 'case_ref'))`;

/** Identifiers of things that all cases share, and digests that are stored as UUIDs. */
const SHARED = /partner_id$|^(place|service|offering|programme)_id$|^(scheme|signature)$/;

/** Copy `n` replaces the first and last digits of each UUID, so its rows still refer to each other and sort before the real ones. */
const copiedId = (id) => `(lpad(to_hex(n), 8, '0') || substr(${id}::text, 9, 20) || lpad(to_hex(n), 8, '0'))`;

function copiedValue({ name, type }, caseRef) {
  if (type === 'uuid' && !SHARED.test(name)) return `${copiedId(`t."${name}"`)}::uuid`;
  if (type === 'text' && name.endsWith('key')) return `replace(t."${name}", '${caseRef}', ${copiedId(`'${caseRef}'`)})`;
  return `t."${name}"`;
}

async function copyRows(pool, ids, first, last) {
  const client = await pool.connect();
  try {
    // Triggers and foreign keys have already checked the original.
    await client.query('SET session_replication_role = replica; SET synchronous_commit = off; SET jit = off');
    for (const { name, columns, key } of (await client.query(TABLES)).rows) {
      const { rowCount } = await client.query(
        `INSERT INTO ${name} (${columns.map((column) => `"${column.name}"`).join(', ')})
         SELECT ${columns.map((column) => copiedValue(column, ids.case_ref)).join(', ')}
           FROM generate_series($2::int, $3::int) n, ${name} t WHERE t.${key} = $1 ON CONFLICT DO NOTHING`,
        [ids[key], first, last],
      );
      if (rowCount > 0) await client.query(`VACUUM ANALYZE ${name}`);
    }
  } finally {
    client.release(true);
  }
}

/** Adds copies of the case until `total` are stored. Audit entries and unique file numbers are not copied. */
export async function storeCopies({ pools }, caseRef, total) {
  const { rows } = await pools.intake.query(
    'SELECT return_id, case_ref, (SELECT count(*)::int FROM planned_return) AS stored FROM planned_return WHERE case_ref = $1',
    [caseRef],
  );
  const [{ stored, ...ids }] = rows;
  await Promise.all(Object.values(pools).map((pool) => copyRows(pool, ids, stored + 1, total)));
  await pools.intake.query('CHECKPOINT');
}
