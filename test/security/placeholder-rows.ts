type Query = <T extends object>(sql: string, values?: unknown[]) => Promise<T[]>;

const COLUMNS = `
SELECT quote_ident(a.attname) AS name, a.attname AS plain, format_type(a.atttypid, NULL) AS type,
  (SELECT format('(SELECT %I FROM %s LIMIT 1)', r.attname, k.confrelid::regclass)
     FROM pg_constraint k, unnest(k.conkey, k.confkey) AS pair (own, other), pg_attribute r
    WHERE k.contype = 'f' AND k.conrelid = a.attrelid AND pair.own = a.attnum AND r.attrelid = k.confrelid AND r.attnum = pair.other LIMIT 1) AS referred
FROM pg_attribute a WHERE a.attrelid = $1::regclass AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = '' AND a.attidentity = ''`;
const CHECKS = `
SELECT quote_ident(conname) AS name, replace(pg_get_constraintdef(oid), ' NOT VALID', '') AS rule FROM pg_constraint WHERE contype = 'c' AND conrelid = $1::regclass`;

const VALUES: Readonly<Record<string, string>> = {
  uuid: 'gen_random_uuid()',
  boolean: 'false',
  bytea: `'\\x00'`,
  jsonb: `'{}'`,
  date: 'current_date',
  'timestamp with time zone': 'now()',
  daterange: `'empty'`,
  tsvector: `''`,
  interval: `'1 day'`,
};

interface Column {
  readonly name: string;
  readonly plain: string;
  readonly type: string;
  /** A subquery for a value that this foreign key may refer to. */
  readonly referred: string | null;
}

function valueOf({ plain, type, referred }: Column): string {
  const value = VALUES[type] ?? (type.endsWith('[]') ? `'{}'` : type === 'text' ? `'x'` : '1');
  if (plain.includes('organisation')) return type.endsWith('[]') ? `'{authority-north}'` : `'authority-north'`;
  if (plain === 'time_zone') return `'UTC'`; // The zone must be valid, because days are computed in it before any policy is checked.
  return referred === null ? value : `coalesce(${referred}, ${value})`;
}

/**
 * Inserts one row of authority-north into each table, bypassing every rule except the column types. The rows need only be findable, not
 * valid. Returns a function that removes them.
 */
export async function insertPlaceholderRows(tables: readonly string[], query: Query): Promise<() => Promise<void>> {
  for (const table of tables) {
    const columns = await query<Column>(COLUMNS, [table]);
    const checks = await query<{ name: string; rule: string }>(CHECKS, [table]);
    await query(`SET session_replication_role = replica;
      ${checks.map(({ name }) => `ALTER TABLE ${table} DROP CONSTRAINT ${name};`).join(' ')}
      INSERT INTO ${table} (${columns.map(({ name }) => name).join()}) VALUES (${columns.map(valueOf).join()});
      ${checks.map(({ name, rule }) => `ALTER TABLE ${table} ADD CONSTRAINT ${name} ${rule} NOT VALID;`).join(' ')}`);
  }
  return async () => {
    for (const table of tables) await query(`SET session_replication_role = replica; DELETE FROM ${table}`);
  };
}
