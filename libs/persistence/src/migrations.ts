import { loadConfig } from '@safeguard/platform';
import { IsUrl } from 'class-validator';
import type { Client } from 'pg';
import { dropObjects } from './drop-objects.js';
import { digestOf } from './schema.js';
import type { Schema, SqlFile } from './schema.js';
import { UtcClient } from './utc-client.js';

/** The table that TypeORM created in data format 1, with its constraint name. */
const HISTORY_TABLE = `CREATE TABLE IF NOT EXISTS migration (
  id serial CONSTRAINT "PK_3043fc6b8af7c99b8b98830094f" PRIMARY KEY, "timestamp" bigint NOT NULL, name varchar NOT NULL)`;
const BASELINE = 'baseline';
/** Prefix of the row that holds the digest of the object files; its `timestamp` column holds their revision. */
const OBJECTS = 'objects:';
const FORMAT_1_RELEASE = '0.1.0';

interface HistoryRow {
  readonly name: string;
  readonly timestamp: string;
}

function refuseOlderDatabase(history: readonly HistoryRow[], schema: Schema): void {
  if (history.length === 0 || history.some(({ name }) => name === BASELINE)) return;
  const missing = schema.releasedMigrations.filter((released) => !history.some(({ name }) => name === released));
  if (missing.length === 0) return;
  throw new Error(
    `This database is older than release ${FORMAT_1_RELEASE}: it lacks ${missing.length} of that release's migrations. ` +
      `Nothing was changed. Start release ${FORMAT_1_RELEASE} on it once, then upgrade to this version. ` +
      'docs/operations/upgrade.md says where to find it.',
  );
}

function refuseNewerDatabase(history: readonly HistoryRow[], schema: Schema): void {
  const known = new Set([...schema.tableMigrations, ...schema.dataMigrations].map(({ name }) => name));
  const newer = history.find(({ name, timestamp }) =>
    name.startsWith(OBJECTS) ? Number(timestamp) > schema.revision : name.startsWith('migrations/') && !known.has(name),
  );
  if (newer === undefined) return;
  const found = newer.name.startsWith(OBJECTS) ? `schema revision ${newer.timestamp}` : newer.name;
  throw new Error(
    `This database is newer than this version of the software: it has ${found}. Nothing was changed. ` +
      'Run the version that last upgraded it, or restore a backup made before that upgrade.',
  );
}

async function run(client: Client, files: readonly SqlFile[]): Promise<void> {
  for (const { name, sql } of files) {
    await client.query(sql).catch((cause: unknown) => {
      throw new Error(`${name} failed, and nothing was changed: ${(cause as Error).message}`, { cause });
    });
  }
}

async function upgrade(client: Client, schema: Schema): Promise<string[]> {
  await client.query(HISTORY_TABLE);
  const { rows: history } = await client.query<HistoryRow>('SELECT name, "timestamp" FROM migration');
  refuseOlderDatabase(history, schema);
  refuseNewerDatabase(history, schema);

  const isPending = ({ name }: { name: string }): boolean => !history.some((row) => row.name === name);
  const tableMigrations = schema.tableMigrations.filter(isPending);
  const dataMigrations = schema.dataMigrations.filter(isPending);
  const objects = { name: `${OBJECTS}${digestOf(schema.objects)}` };
  const steps = [...[{ name: BASELINE }].filter(isPending), ...tableMigrations, objects, ...dataMigrations];
  if (!steps.some(isPending)) return [];

  // Runs the baseline only on an empty database. A database of format 1 already has the baseline's tables, so the baseline is recorded
  // without being run.
  if (history.length === 0) await run(client, schema.baseline);
  else await dropObjects(client, schema.roles);
  await run(client, tableMigrations);
  // Turns off the check of function bodies. Functions are created in alphabetical order, so one may call another that does not exist yet.
  await client.query('SET LOCAL check_function_bodies = off');
  await run(client, schema.objects);
  await run(client, dataMigrations);

  const names = steps.map(({ name }) => name);
  await client.query('DELETE FROM migration WHERE starts_with(name, $1)', [OBJECTS]);
  await client.query('INSERT INTO migration ("timestamp", name) SELECT $1, unnest($2::text[])', [schema.revision, names]);
  return names;
}

/** Brings a database up to date, as its owner and in one transaction. Returns the steps that it applied. */
export async function migrate(url: string, schema: Schema): Promise<string[]> {
  const client = new UtcClient({ connectionString: url });
  client.on('error', () => undefined); // The running query rejects with the same error.
  await client.connect();
  try {
    // When two processes start together, the second waits here and then finds nothing to do.
    await client.query("SELECT pg_advisory_lock(hashtext('return-safeguard-migrations'))");
    await client.query('BEGIN');
    const applied = await upgrade(client, schema);
    await client.query('COMMIT');
    return applied;
  } finally {
    await client.end(); // Rolls back an unfinished transaction and releases the lock.
  }
}

class MigrateConfig {
  /** Connects as the owner of the tables, a role that no service runs as. */
  @IsUrl({ protocols: ['postgres', 'postgresql'], require_tld: false }) readonly MIGRATION_DATABASE_URL!: string;
}

/** A service's `migrate.js`: migrates the database that the environment names, and prints what was applied. */
export async function migrateService(service: string, schema: Schema): Promise<void> {
  const { MIGRATION_DATABASE_URL: url } = loadConfig(MigrateConfig);
  try {
    const applied = await migrate(url, schema);
    process.stdout.write(`${service}: ${applied.length === 0 ? 'up to date' : applied.join(', ')}\n`);
  } catch (error) {
    process.stderr.write(`${service}: ${(error as Error).message}\n`);
    process.exitCode = 1;
  }
}
