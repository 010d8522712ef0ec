import { DATABASE_ROLES } from '@safeguard/testing';
import type { DatabaseService } from '@safeguard/testing';
import { getDataSourceToken } from '@nestjs/typeorm';
import pg from 'pg';
import type { DataSource } from 'typeorm';
import { baselineCase, registerCase } from '../e2e/cases.js';
import type { TestSystem, Service } from '../e2e/test-system.js';
import { insertPlaceholderRows } from './placeholder-rows.js';
import { mayAdd, mayRead, mayWrite } from './row-exceptions.js';
import type { Tie } from './row-exceptions.js';
import { resourcesIn } from './resources.js';
import { completeCaseIn } from './complete-case.js';

/**
 * Bypasses the application and runs SQL with the services' own roles, in the context of an unrelated organisation. Covers every table and
 * granted database role that PostgreSQL lists, and every user role. Nothing may be read, updated, deleted or inserted, except as
 * `row-exceptions` declares.
 */
const SERVICES = Object.keys(DATABASE_ROLES) as DatabaseService[];

interface Stranger {
  readonly organisation: string;
  readonly roles: string;
  /** Omitted if the caller has no relationship to the cases. */
  readonly tie?: Tie;
}
/**
 * Callers from an unrelated organisation. It has no accounts in other tests, because colleagues can see each other. Roles with the same
 * grants are tested together, since a user with all of them has the rights of each.
 */
const STRANGERS: readonly Stranger[] = [
  ...['officer,senior-officer', 'partner-coordinator,partner-caseworker', 'partner-liaison', 'representative,guardian,counsellor'],
  ...['identifier,first-responder,assessor', 'analyst', 'operator', 'monitor', 'auditor', 'dpo', ''],
].map((roles) => ({ organisation: 'of-nobody-else', roles }));
/** Members of the authority who are not its officers, and the partner that supports most of the cases. */
const TIED_TO_CASES: readonly Stranger[] = [
  ...['analyst,operator,counsellor,partner-caseworker', 'monitor'].map(
    (roles) => ({ organisation: 'authority-north', roles, tie: 'in-house' }) as const,
  ),
  { organisation: 'ngo-harbour', roles: 'partner-coordinator,partner-caseworker', tie: 'supporting' },
];

let system: TestSystem;
/** Functions that remove the placeholder rows. */
const cleanUps: (() => Promise<void>)[] = [];
async function prepare(): Promise<void> {
  await resourcesIn(system);
  await completeCaseIn(system);
  await registerCase(system, { ...baselineCase(system), draft: true });
  await system.send('mona.monitor', 'post', '/api/webhooks', { url: 'https://receiver.example/hook' });
  await system.send('mona.monitor', 'post', '/api/subscriptions', { channel: 'email', address: 'mona@monitor.example' });
  await system.send('olga.officer', 'patch', '/api/subscriptions/settings', { language: 'fr' });
  await system.rows(
    'issuer',
    `INSERT INTO account (account_id, organisation, roles, sealed, invited_organisation, created_at)
     VALUES (gen_random_uuid(), 'law-firm', '{representative}', 'sealed', 'authority-north', now())`,
  );
}

interface Table {
  readonly name: string;
  /** An existing row, which the test tries to insert again. */
  readonly row: object;
  /** Excludes generated columns, because a value for them is rejected before any policy is checked. */
  readonly columns: string;
}

/** Matches tables, views and other relations that hold rows. */
const HOLDS_ROWS = `c.relkind IN ('r', 'p', 'v', 'm', 'f') AND c.relnamespace = 'public'::regnamespace AND NOT c.relispartition`;

/** Returns the roles, other than the owner, that have any grant on a table or column. */
const rolesOf = async (service: DatabaseService): Promise<string[]> => {
  const rows = await system.rows<{ role: string }>(
    service,
    `SELECT DISTINCT coalesce(r.rolname, 'public') AS role FROM (
       SELECT c.relowner, a.grantee FROM pg_class c, aclexplode(c.relacl) a WHERE ${HOLDS_ROWS}
       UNION SELECT c.relowner, a.grantee FROM pg_class c JOIN pg_attribute t ON t.attrelid = c.oid, aclexplode(t.attacl) a WHERE ${HOLDS_ROWS}
     ) granted LEFT JOIN pg_roles r ON r.oid = granted.grantee WHERE granted.grantee <> granted.relowner ORDER BY 1`,
  );
  return rows.map(({ role }) => role);
};

/** Returns every table with a sample row, because searching an empty table proves nothing. */
async function tablesOf(service: DatabaseService): Promise<Table[]> {
  // A view without grants serves only the owner's functions, and cannot be filled.
  const names = await system.rows<{ name: string }>(
    service,
    `SELECT c.relname::text AS name FROM pg_class c WHERE ${HOLDS_ROWS} AND (c.relkind <> 'v' OR c.relacl IS NOT NULL) ORDER BY 1`,
  );
  expect(names.length).toBeGreaterThan(0);
  const rowOf = async ({ name }: { name: string }): Promise<Table | undefined> => {
    const [first] = await system.rows<Omit<Table, 'name'>>(
      service,
      `SELECT to_jsonb(t) AS row, (SELECT string_agg(quote_ident(attname), ', ') FROM pg_attribute
         WHERE attrelid = '${name}'::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = '') AS columns FROM ${name} t LIMIT 1`,
    );
    return first && { name, ...first };
  };
  const empty: string[] = [];
  // Tables that all may read are not filled, because an unsigned checkpoint would stop the audit log.
  for (const { name: table } of names) if (!mayRead({ service, table }) && (await rowOf({ name: table })) === undefined) empty.push(table);
  cleanUps.push(await insertPlaceholderRows(empty, (sql, values) => system.rows(service, sql, values) as never));
  const found = await Promise.all(names.map(rowOf));
  return found.filter((table) => table !== undefined);
}

/** Runs a statement and rolls it back. Returns the number of rows affected, or the SQLSTATE that rejected it. */
async function outcome(client: pg.Client, sql: string): Promise<number | string> {
  try {
    // A multi-statement query returns one result for each statement.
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
/** Whether a privilege, a policy or an earlier integrity guard rejected the statement. 55000 means a view that cannot be written. */
const isRefused = (result: number | string): boolean =>
  typeof result === 'string' && (result === DENIED || ['23514', '23001', 'P0001', '55000'].includes(result));

/** The database role and the user context of an attempt. */
interface AccessContext extends Stranger {
  readonly service: DatabaseService;
  readonly role: string;
  /** The columns that this role may change, by table. */
  readonly changeable: ReadonlyMap<string, string>;
}

async function violationsIn(client: pg.Client, context: AccessContext, table: Table): Promise<string[]> {
  const { name, row, columns } = table;
  const column = context.changeable.get(name);
  const access = { service: context.service, table: name, as: context.roles, tie: context.tie };
  const read = mayRead(access) ? 0 : await outcome(client, `SELECT count(*)::int AS n FROM ${name}`);
  const description = `${context.service}.${name} with ${context.role} as "${context.roles}" of ${context.organisation}`;
  if (mayWrite(access)) return read === 0 || isRefused(read) ? [] : [`${description} reads ${String(read)}`];
  // Setting a constant reads no column, so the read policy cannot mask a missing update policy.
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
  ].map((what) => `${description} ${what}`);
}

/** Consumers and workers act for no user, so one user context is enough for their roles. */
function strangersTo(service: DatabaseService, role: string): readonly Stranger[] {
  if (role !== DATABASE_ROLES[service][1]) return STRANGERS.slice(0, 1);
  return service === 'intake' ? [...STRANGERS, ...TIED_TO_CASES] : STRANGERS;
}

async function violationsOf(service: DatabaseService, role: string, tables: readonly Table[]): Promise<string[]> {
  const client = new pg.Client({ connectionString: system.database(service).url(role), options: '-c jit=off' });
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
      for (const table of tables) found.push(...(await violationsIn(client, { ...stranger, service, role, changeable }, table)));
    }
    await client.query('ROLLBACK');
  } finally {
    await client.end();
  }
  return found;
}

export function rowLevelSecurity(started: () => TestSystem): void {
  beforeAll(async () => {
    system = started();
    await prepare();
  });
  afterAll(async () => {
    // Deletes the placeholder account, which is not really encrypted, so the issuer could not decrypt it.
    await system.rows('issuer', `DELETE FROM account WHERE sealed = 'sealed'`);
    for (const empty of cleanUps) await empty();
  });

  test.each(SERVICES)('%s: no database role of the service can access another organisation’s rows', async (service) => {
    const tables = await tablesOf(service);
    const roles = await rolesOf(service);
    // Exactly the service's roles have grants. A grant to PUBLIC would apply to every role.
    expect(roles).toEqual(DATABASE_ROLES[service].slice(1).toSorted());
    const found: string[] = [];
    for (const role of roles) found.push(...(await violationsOf(service, role, tables)));
    expect(found).toEqual([]);
  });

  test.each(SERVICES)('%s: every table without an exception has policies, even if it is empty', async (service) => {
    const open = await system.rows<{ name: string; role: string; isWritten: boolean }>(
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
    '%s: no role of the running service bypasses row-level security or owns a table',
    async (service, [, ...roles]) => {
      const rows = await system.rows<{ name: string }>(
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
  test.each(CONNECTIONS)('%s: statements of the running service time out after a minute (%s)', async (service, name) => {
    const database = system.within(service).get<DataSource>(getDataSourceToken(name), { strict: false });
    expect(await database.query('SHOW statement_timeout')).toEqual([{ statement_timeout: '1min' }]);
  });
}
