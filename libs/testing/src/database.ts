import { randomBytes } from 'node:crypto';
import { digestOf, migrate, readSchema } from '@safeguard/persistence';
import type { Schema } from '@safeguard/persistence';
import pg from 'pg';

/** The system's database roles. The first of each list owns the tables. */
export const DATABASE_ROLES = {
  intake: ['intake_owner', 'intake_acts', 'intake_projections', 'intake_worker'],
  'intake-keys': ['intake_keys_owner', 'intake_keys_app'],
  'country-risk': ['country_risk_owner', 'country_risk_app'],
  'reintegration-partner': ['reintegration_partner_owner', 'reintegration_partner_app'],
  notification: ['notification_owner', 'notification_app'],
  gateway: ['gateway_owner', 'gateway_app'],
  issuer: ['issuer_owner', 'issuer_app'],
} as const;

export type DatabaseService = keyof typeof DATABASE_ROLES;

const ROLE_PASSWORD = 'throw-away';

/** A migrated database of one test file. */
export interface TestDatabase {
  /** Returns the URL for one of the service's own roles. */
  url(role: string): string;
  readonly ownerUrl: string;
  /** The superuser's URL, to inspect the database or act as its administrator. */
  readonly superUrl: string;
  /** Ends the connections of the service's roles and refuses new ones while `work` runs. The superuser's connections stay. */
  whileUnavailable(work: () => Promise<void>): Promise<void>;
  drop(): Promise<void>;
}

function serverUrl(): string {
  const url = process.env['TEST_DATABASE_URL'];
  if (url === undefined) throw new Error('TEST_DATABASE_URL is not set: run tests through npm test or jest with its global set-up');
  return url;
}

function at(database: string, role?: string): string {
  const url = new URL(serverUrl());
  url.pathname = `/${database}`;
  if (role !== undefined) {
    url.username = role;
    url.password = ROLE_PASSWORD;
  }
  return url.toString();
}

async function asSuperuser<T>(work: (client: pg.Client) => Promise<T>, database?: string): Promise<T> {
  const client = new pg.Client({ connectionString: database === undefined ? serverUrl() : at(database) });
  await client.connect();
  try {
    return await work(client);
  } finally {
    await client.end();
  }
}

/** Roles belong to the cluster, so the first test of a run creates them. */
async function ensureRoles(client: pg.Client, service: DatabaseService): Promise<void> {
  for (const role of DATABASE_ROLES[service]) {
    const { rowCount } = await client.query('SELECT FROM pg_roles WHERE rolname = $1', [role]);
    if (rowCount === 0) await client.query(`CREATE ROLE ${role} LOGIN NOSUPERUSER NOREPLICATION PASSWORD '${ROLE_PASSWORD}'`);
  }
}

/** A schema for testing a library: the SQL of those libraries, and then `sql`. */
export function testSchema(sql: string, ...libraries: readonly URL[]): Schema {
  const schema = readSchema({ folder: new URL('./', import.meta.url), libraries, roles: [] });
  return { ...schema, dataMigrations: [...schema.dataMigrations, { name: 'migrations/test.data.sql', sql }] };
}

/** Returns the migrated template from which a service's test databases are copied. Its name changes with the schema. */
async function ensureTemplate(service: DatabaseService, schema: Schema): Promise<string> {
  const digest = digestOf([...schema.baseline, ...schema.tableMigrations, ...schema.objects, ...schema.dataMigrations]);
  const template = `template_${service.replaceAll('-', '_')}_${digest}`;
  const [owner] = DATABASE_ROLES[service];
  await asSuperuser(async (client) => {
    // A template can be copied only while it has no connections, so the workers take turns.
    await client.query("SELECT pg_advisory_lock(hashtext('test-template'))");
    await ensureRoles(client, service);
    const { rowCount } = await client.query('SELECT FROM pg_database WHERE datname = $1', [template]);
    if (rowCount !== 0) return;
    const raw = `${template}_raw`;
    await client.query(`DROP DATABASE IF EXISTS ${raw} WITH (FORCE)`);
    await client.query(`CREATE DATABASE ${raw} OWNER ${owner}`);
    await migrate(at(raw, owner), schema);
    await client.query(`ALTER DATABASE ${raw} RENAME TO ${template}`);
  });
  return template;
}

/** Creates a private database for one test file by copying the migrated template. */
export async function testDatabase(service: DatabaseService, schema: Schema): Promise<TestDatabase> {
  const template = await ensureTemplate(service, schema);
  const database = `t_${service.replaceAll('-', '_')}_${randomBytes(6).toString('hex')}`;
  const [owner] = DATABASE_ROLES[service];
  await asSuperuser(async (client) => {
    await client.query("SELECT pg_advisory_lock(hashtext('test-template'))");
    await client.query(`CREATE DATABASE ${database} TEMPLATE ${template} OWNER ${owner}`);
  });
  return {
    url: (role) => at(database, role),
    ownerUrl: at(database, owner),
    superUrl: at(database),
    whileUnavailable: (work) =>
      asSuperuser(async (client) => {
        await client.query(`ALTER DATABASE ${database} CONNECTION LIMIT 0`);
        try {
          const ending = 'SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = $1 AND usename <> current_user';
          await client.query(ending, [database]);
          await work();
        } finally {
          await client.query(`ALTER DATABASE ${database} CONNECTION LIMIT -1`);
        }
      }),
    drop: () =>
      asSuperuser(async (client) => {
        await client.query(`DROP DATABASE IF EXISTS ${database} WITH (FORCE)`);
      }),
  };
}
