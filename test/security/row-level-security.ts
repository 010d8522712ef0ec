import { DATABASE_ROLES } from '@safeguard/testing';
import type { DatabaseService } from '@safeguard/testing';
import { getDataSourceToken } from '@nestjs/typeorm';
import pg from 'pg';
import type { DataSource } from 'typeorm';
import { baselineCase, registered } from '../e2e/cases.js';
import type { Mesh, Service } from '../e2e/mesh.js';
import { oneRowEach } from './one-row-each.js';
import { mayAdd, mayRead, mayWrite } from './row-exceptions.js';
import type { Tie } from './row-exceptions.js';
import { thingsIn } from './things.js';
import { wholeFileIn } from './whole-file.js';

/**
 * Around the application: SQL with the services' own roles, in the context of an organisation that has nothing to do with what is on
 * record. For each table of each database and each role that is granted anything there, both as PostgreSQL lists them, and for each role of
 * people: nothing is read, and nothing changed, deleted or added, but for what `row-exceptions` declares of either.
 */
const SERVICES = Object.keys(DATABASE_ROLES) as DatabaseService[];

interface Stranger {
  readonly organisation: string;
  readonly roles: string;
  /** Left out: none. */
  readonly tie?: Tie;
}
/**
 * Of an organisation that no other test gives accounts to: colleagues see each other. Roles that are granted alike are tried as one: what
 * any of them may, who holds all may.
 */
const STRANGERS: readonly Stranger[] = [
  ...['officer,senior-officer', 'partner-coordinator,partner-caseworker', 'partner-liaison', 'representative,guardian,counsellor'],
  ...['identifier,first-responder', 'analyst', 'operator', 'monitor', 'auditor', 'dpo', ''],
].map((roles) => ({ organisation: 'of-nobody-else', roles }));
/** In the authority itself, those who are not of its officers; and the partner that keeps support open for most of the cases. */
const TIED_TO_CASES: readonly Stranger[] = [
  ...['analyst,operator,counsellor,partner-caseworker', 'monitor'].map(
    (roles) => ({ organisation: 'authority-north', roles, tie: 'in-house' }) as const,
  ),
  { organisation: 'ngo-harbour', roles: 'partner-coordinator,partner-caseworker', tie: 'supporting' },
];

let mesh: Mesh;
/** What takes out again what was put in to be looked for. */
const emptied: (() => Promise<void>)[] = [];
async function prepare(): Promise<void> {
  await thingsIn(mesh);
  await wholeFileIn(mesh);
  await registered(mesh, { ...baselineCase(mesh), draft: true });
  await mesh.send('mona.monitor', 'post', '/api/webhooks', { url: 'https://receiver.example/hook' });
  await mesh.send('mona.monitor', 'post', '/api/subscriptions', { channel: 'email', address: 'mona@monitor.example' });
  await mesh.send('olga.officer', 'patch', '/api/subscriptions/settings', { language: 'fr' });
  await mesh.rows(
    'issuer',
    `INSERT INTO account (account_id, organisation, roles, sealed, invited_organisation, created_at)
     VALUES (gen_random_uuid(), 'law-firm', '{representative}', 'sealed', 'authority-north', now())`,
  );
}

interface Table {
  readonly name: string;
  /** One of its rows, as somebody would try to add it again. */
  readonly row: object;
  /** Without generated ones: a value for those is refused before any policy is asked. */
  readonly columns: string;
}

/** Tables, views and what else holds rows. */
const HOLDS_ROWS = `c.relkind IN ('r', 'p', 'v', 'm', 'f') AND c.relnamespace = 'public'::regnamespace AND NOT c.relispartition`;

/** Whoever is granted anything on a table or a column of it, but for its owner. */
const rolesOf = async (service: DatabaseService): Promise<string[]> => {
  const rows = await mesh.rows<{ role: string }>(
    service,
    `SELECT DISTINCT coalesce(r.rolname, 'public') AS role FROM (
       SELECT c.relowner, a.grantee FROM pg_class c, aclexplode(c.relacl) a WHERE ${HOLDS_ROWS}
       UNION SELECT c.relowner, a.grantee FROM pg_class c JOIN pg_attribute t ON t.attrelid = c.oid, aclexplode(t.attacl) a WHERE ${HOLDS_ROWS}
     ) granted LEFT JOIN pg_roles r ON r.oid = granted.grantee WHERE granted.grantee <> granted.relowner ORDER BY 1`,
  );
  return rows.map(({ role }) => role);
};

/** Every table, with what a superuser finds in it: a search in an empty one proves nothing. */
async function tablesOf(service: DatabaseService): Promise<Table[]> {
  // A view without grants serves only the owner's functions, and cannot be filled.
  const names = await mesh.rows<{ name: string }>(
    service,
    `SELECT c.relname::text AS name FROM pg_class c WHERE ${HOLDS_ROWS} AND (c.relkind <> 'v' OR c.relacl IS NOT NULL) ORDER BY 1`,
  );
  expect(names.length).toBeGreaterThan(0);
  const rowOf = async ({ name }: { name: string }): Promise<Table | undefined> => {
    const [first] = await mesh.rows<Omit<Table, 'name'>>(
      service,
      `SELECT to_jsonb(t) AS row, (SELECT string_agg(quote_ident(attname), ', ') FROM pg_attribute
         WHERE attrelid = '${name}'::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = '') AS columns FROM ${name} t LIMIT 1`,
    );
    return first && { name, ...first };
  };
  const empty: string[] = [];
  // What all may read is not filled: a checkpoint that nobody signed would stop the log.
  for (const { name: table } of names) if (!mayRead({ service, table }) && (await rowOf({ name: table })) === undefined) empty.push(table);
  emptied.push(await oneRowEach(empty, (sql, values) => mesh.rows(service, sql, values) as never));
  const found = await Promise.all(names.map(rowOf));
  return found.filter((table) => table !== undefined);
}

/** What a statement came to: how many rows it touched, or the SQLSTATE that refused it. Nothing of it stays. */
async function outcome(client: pg.Client, sql: string): Promise<number | string> {
  try {
    // Several statements answer with several results.
    const [, result] = (await client.query(`SAVEPOINT before; ${sql}; ROLLBACK TO SAVEPOINT before`)) as unknown as pg.QueryResult<{
      n?: number;
    }>[];
    return result?.rows[0]?.n ?? result?.rowCount ?? 0;
  } catch (error) {
    await client.query('ROLLBACK TO SAVEPOINT before');
    return (error as { code?: string }).code ?? 'error';
  }
}

const DENIED = '42501';
/** Refused by privilege or policy, or by a guard of the record that comes even before. 55000: a view that cannot be written. */
const isRefused = (result: number | string): boolean =>
  typeof result === 'string' && (result === DENIED || ['23514', '23001', 'P0001', '55000'].includes(result));

/** As which role of the database, in whose context. */
interface Way extends Stranger {
  readonly service: DatabaseService;
  readonly role: string;
  /** The columns that this role may change, by table. */
  readonly changeable: ReadonlyMap<string, string>;
}

async function trespasses(client: pg.Client, way: Way, table: Table): Promise<string[]> {
  const { name, row, columns } = table;
  const column = way.changeable.get(name);
  const access = { service: way.service, table: name, as: way.roles, tie: way.tie };
  const read = mayRead(access) ? 0 : await outcome(client, `SELECT count(*)::int AS n FROM ${name}`);
  const said = `${way.service}.${name} with ${way.role} as "${way.roles}" of ${way.organisation}`;
  if (mayWrite(access)) return read === 0 || isRefused(read) ? [] : [`${said} reads ${String(read)}`];
  // A constant reads no column: the policy for reading does not help.
  const changed = column === undefined ? DENIED : await outcome(client, `UPDATE ${name} SET ${column} = NULL`);
  const deleted = await outcome(client, `DELETE FROM ${name}`);
  const copy = `SELECT ${columns} FROM jsonb_populate_record(NULL::${name}, ${client.escapeLiteral(JSON.stringify(row))})`;
  const added = mayAdd(access) ? DENIED : await outcome(client, `INSERT INTO ${name} (${columns}) OVERRIDING SYSTEM VALUE ${copy}`);
  const nothing = (result: number | string): boolean => result === 0 || isRefused(result);
  return [
    ...(nothing(read) ? [] : [`reads ${String(read)}`]),
    ...(nothing(changed) ? [] : [`changes ${String(changed)}`]),
    ...(nothing(deleted) ? [] : [`deletes ${String(deleted)}`]),
    ...(isRefused(added) ? [] : [`adds: ${String(added)}`]),
  ].map((what) => `${said} ${what}`);
}

/** Consumers and workers act for nobody: whoever asks with their roles is one like the other. */
function strangersTo(service: DatabaseService, role: string): readonly Stranger[] {
  if (role !== DATABASE_ROLES[service][1]) return STRANGERS.slice(0, 1);
  return service === 'intake' ? [...STRANGERS, ...TIED_TO_CASES] : STRANGERS;
}

async function trespassesOf(service: DatabaseService, role: string, tables: readonly Table[]): Promise<string[]> {
  const client = new pg.Client({ connectionString: mesh.database(service).url(role), options: '-c jit=off' });
  await client.connect();
  const found: string[] = [];
  try {
    const { rows } = await client.query<{ name: string; column: string }>(
      `SELECT DISTINCT ON (c.relname) c.relname AS name, a.attname AS column
       FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
       WHERE ${HOLDS_ROWS} AND has_column_privilege(c.oid, a.attnum, 'UPDATE') AND a.attgenerated = '' AND a.attidentity = '' ORDER BY c.relname, a.attnum`,
    );
    const changeable = new Map(rows.map(({ name, column }) => [name, column]));
    await client.query('BEGIN');
    for (const stranger of strangersTo(service, role)) {
      await client.query(
        `SELECT set_config('app.organisation', $2, true), set_config('app.user_id', 'https://id.example|stranger', true), set_config('app.roles', $1, true)`,
        [stranger.roles, stranger.organisation],
      );
      for (const table of tables) found.push(...(await trespasses(client, { ...stranger, service, role, changeable }, table)));
    }
    await client.query('ROLLBACK');
  } finally {
    await client.end();
  }
  return found;
}

export function rowLevelSecurity(started: () => Mesh): void {
  beforeAll(async () => {
    mesh = started();
    await prepare();
  }, 90_000);
  afterAll(async () => {
    // Nobody sealed it: the issuer itself could not open it.
    await mesh.rows('issuer', `DELETE FROM account WHERE sealed = 'sealed'`);
    for (const empty of emptied) await empty();
  });

  test.each(SERVICES)(
    '%s: no role of the service finds anything of another organisation',
    async (service) => {
      const [tables, roles] = [await tablesOf(service), await rolesOf(service)];
      // All of them, and nobody besides: what PUBLIC were granted everybody had.
      expect(roles).toEqual(DATABASE_ROLES[service].slice(1).toSorted());
      const found: string[] = [];
      for (const role of roles) found.push(...(await trespassesOf(service, role, tables)));
      expect(found).toEqual([]);
    },
    120_000,
  );

  test.each(SERVICES)('%s: every other table has its policies, also one that is empty now', async (service) => {
    const open = await mesh.rows<{ name: string; role: string; isWritten: boolean }>(
      service,
      `SELECT c.relname::text AS name, r.role, NOT c.relrowsecurity
           AND (has_any_column_privilege(r.role, c.oid, 'INSERT, UPDATE') OR has_table_privilege(r.role, c.oid, 'DELETE')) AS "isWritten" FROM pg_class c CROSS JOIN unnest($1::text[]) AS r (role)
       WHERE ${HOLDS_ROWS} AND has_any_column_privilege(r.role, c.oid, 'SELECT, INSERT, UPDATE') AND (NOT c.relrowsecurity
         OR (EXISTS (SELECT FROM pg_policies p WHERE p.tablename = c.relname AND p.qual = 'true' AND p.roles && ARRAY['public', r.role]::name[])
             AND NOT EXISTS (SELECT FROM pg_policies p WHERE p.tablename = c.relname AND p.permissive = 'RESTRICTIVE' AND r.role = ANY (p.roles))))`,
      [await rolesOf(service)],
    );
    const undeclared = open.filter(({ name: table, isWritten }) => !(isWritten ? mayWrite : mayRead)({ service, table }));
    expect(undeclared.map(({ name, role }) => `${service}.${name} with ${role}`)).toEqual([]);
  });

  test.each(Object.entries(DATABASE_ROLES))(
    '%s: no role of the running service goes around row-level security or owns a table',
    async (service, [, ...roles]) => {
      const rows = await mesh.rows<{ name: string }>(
        service as DatabaseService,
        `SELECT rolname AS name FROM pg_roles r WHERE rolname = ANY ($1) AND (rolsuper OR rolbypassrls OR rolcreaterole OR rolreplication
       OR EXISTS (SELECT FROM pg_class c WHERE c.relowner = r.oid))`,
        [roles],
      );
      expect(rows).toEqual([]);
    },
  );
  const CONNECTIONS: readonly (readonly [Service, name: string])[] = [
    ...(['gateway', 'intake', 'country-risk', 'reintegration-partner', 'notification'] as const).map(
      (service) => [service, 'default'] as const,
    ),
    ...['projections', 'worker', 'keys'].map((name) => ['intake', name] as const),
  ];
  test.each(CONNECTIONS)('%s: no statement of the running service is waited for longer than a minute (%s)', async (service, name) => {
    const database = mesh.within(service).get<DataSource>(getDataSourceToken(name), { strict: false });
    expect(await database.query('SHOW statement_timeout')).toEqual([{ statement_timeout: '1min' }]);
  });
}
