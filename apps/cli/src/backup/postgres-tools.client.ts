import { execFile, spawn } from 'node:child_process';
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import type { Environment } from '#local/runtime/data-folder.mjs';
import { dataFolder } from '#local/servers/postgres.mjs';
import { postgresPrograms } from '#local/servers/postgres-programs.mjs';
import type { Installation } from '../installation.js';
import type { Content } from './archive.store.js';

const DEBIAN_VERSIONS = '/usr/lib/postgresql';
const SYSTEM_CA_BUNDLES = ['/etc/ssl/certs/ca-certificates.crt', '/etc/pki/tls/certs/ca-bundle.crt'];

/** Where `pg_dump` and `pg_restore` are, and what they need in their environment. */
export interface PostgresTools {
  readonly bin: string;
  readonly env: Environment;
  readonly version: number;
}

async function toolsIn(bin: string, env: Environment): Promise<PostgresTools[]> {
  if (!['pg_dump', 'pg_restore'].every((name) => existsSync(join(bin, name)))) return [];
  const versionOutput = await promisify(execFile)(join(bin, 'pg_dump'), ['--version'], { env }).catch(() => undefined);
  return versionOutput ? [{ bin, env, version: Number(/\d+/.exec(versionOutput.stdout)?.[0]) }] : [];
}

/** Finds the oldest tools of at least this major version. Newer tools write dumps that the server may be unable to restore. */
export async function findTools({ layout, settings }: Installation, oldest: number): Promise<PostgresTools> {
  const bundled = settings['DATABASE_URL'] ? [] : [await postgresPrograms(dataFolder(layout.postgres))];
  const installed = [
    ...(existsSync(DEBIAN_VERSIONS) ? readdirSync(DEBIAN_VERSIONS).map((version) => join(DEBIAN_VERSIONS, version, 'bin')) : []),
    ...(settings['PATH'] ?? '').split(delimiter),
  ];
  const places = [...bundled, ...installed.map((bin) => ({ bin, env: {} }))];
  const found = (await Promise.all(places.map(({ bin, env }) => toolsIn(bin, { ...settings, ...env })))).flat();
  const [tools] = found.filter(({ version }) => version >= oldest).sort((one, other) => one.version - other.version);
  if (tools) return tools;
  const wanted = String(oldest);
  throw new Error(`This needs pg_dump and pg_restore ${wanted} or newer. Install postgresql-client-${wanted}, or add them to the PATH.`);
}

/**
 * Converts the URL to libpq environment variables, which keeps the password out of the process list. TLS is checked as strictly as in the
 * services.
 */
function connectionOf(url: string, env: Environment): Environment {
  const { hostname, port, username, password, pathname, searchParams } = new URL(url);
  const parameter = (name: string): string | undefined => searchParams.get(name) ?? undefined;
  const mode = parameter('sslmode') ?? ((parameter('ssl') ?? parameter('sslrootcert')) ? 'verify-full' : undefined);
  const strictMode = mode === undefined || mode === 'disable' ? mode : mode === 'no-verify' ? 'require' : 'verify-full';
  const authority = parameter('sslrootcert') ?? env['NODE_EXTRA_CA_CERTS'] ?? SYSTEM_CA_BUNDLES.find((file) => existsSync(file));
  return {
    PGHOST: parameter('host') ?? decodeURIComponent(hostname).replace(/^\[|\]$/g, ''),
    PGPORT: port || '5432',
    PGUSER: decodeURIComponent(username),
    PGPASSWORD: decodeURIComponent(password),
    PGDATABASE: pathname.slice(1),
    PGSSLMODE: strictMode ?? env['PGSSLMODE'],
    PGSSLROOTCERT: strictMode === 'verify-full' ? authority : env['PGSSLROOTCERT'],
    PGSSLCERT: parameter('sslcert'),
    PGSSLKEY: parameter('sslkey'),
  };
}

interface Run {
  readonly child: ChildProcessWithoutNullStreams;
  /** Resolves when the program has ended, with an error if it failed. */
  readonly failure: Promise<Error | undefined>;
}

function run({ bin, env }: PostgresTools, program: string, url: string, args: readonly string[]): Run {
  const connection = connectionOf(url, env);
  const database = connection['PGDATABASE'] ?? '';
  const child = spawn(join(bin, program), ['--no-password', `--dbname=${database}`, ...args], { env: { ...env, ...connection } });
  const failure = Promise.all([once(child, 'exit'), text(child.stderr)]).then(
    ([[status], output]) => (status === 0 ? undefined : new Error(`${program} failed on ${database}: ${output.trim()}`)),
    (error: unknown) => error as Error,
  );
  return { child, failure };
}

export async function* dump(tools: PostgresTools, url: string, snapshot: string, withoutRowsOf: readonly string[]): Content {
  const omitted = withoutRowsOf.map((table) => `--exclude-table-data=${table}`);
  const { child, failure } = run(tools, 'pg_dump', url, ['--format=custom', `--snapshot=${snapshot}`, ...omitted]);
  yield* child.stdout;
  const error = await failure;
  if (error) throw error;
}

/** Restores a dump into an empty database, completely or not at all. Everything then belongs to the role in `url`. */
export async function load(tools: PostgresTools, url: string, content: Content): Promise<void> {
  const { child, failure } = run(tools, 'pg_restore', url, ['--no-owner', '--no-tablespaces', '--single-transaction']);
  await pipeline(content, child.stdin).catch(() => undefined); // Incomplete input makes pg_restore fail.
  const error = await failure;
  if (error) throw error;
}
