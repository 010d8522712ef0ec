import { setTimeout } from 'node:timers/promises';
import { until } from '@safeguard/testing';
import type { DatabaseService } from '@safeguard/testing';
import { Pool } from 'undici';
import type { Dispatcher } from 'undici';
import { baselineCase, registered } from '../e2e/cases.js';
import type { Mesh } from '../e2e/mesh.js';
import { Dice, hostileRequest, MARK, sentNames } from './hostile.js';
import type { Hostile } from './hostile.js';
import { keysInHand } from './kept-keys.js';
import { knownReferences } from './known-references.js';
import type { Known } from './known-references.js';
import { OPERATIONS, textOf } from './operations.js';
import { Overloads } from './overloads.js';
import { noteChanges } from './rehearsal.js';
import { OWNER } from './things.js';

/**
 * Every call of the public API with wrong types, bounds, injections, unicode, headers and replays, through the public door. Repeatable:
 * FUZZ_SEED and FUZZ_REQUESTS choose other requests and more of them, FUZZ_SECONDS ends before that; TEST_FULL=1 sends 50,000.
 */
const { FUZZ_SEED = '1', FUZZ_REQUESTS, FUZZ_SECONDS, TEST_FULL } = process.env;
const REQUESTS = Number(FUZZ_REQUESTS ?? (TEST_FULL === '1' ? 50_000 : 350));
const AT_ONCE = 8;
/** Those that remember answers. The gateway has nothing to repeat. */
const SERVICES: readonly DatabaseService[] = ['intake', 'country-risk', 'reintegration-partner', 'notification', 'issuer'];
const WATCHED: readonly DatabaseService[] = [...SERVICES, 'gateway'];

/**
 * Where an account writes whose request is refused. Reading is recorded before it is refused (a handover), and so is the refusal; files
 * are read into a job or a store, and what came of a refused one is taken out again. Of all that the test asks what is left.
 */
const WRITTEN_BY_REFUSED: readonly string[] = ['audit_entry', 'audit_pending', 'job', 'stored_file'];
const FILES_OF_REFUSED = `
SELECT 'job' AS what FROM job WHERE split_part(created_by, '|', 2) = ANY ($1)
UNION ALL SELECT 'stored_file' FROM stored_file WHERE split_part(received_by, '|', 2) = ANY ($1)`;
const RECORDED_OF_REFUSED = ['handover.read', 'access.refuse'];

/** What would tell an attacker how we are built, or run in somebody's browser. */
const LEAKS = /\n\s+at |node_modules|\.(ts|js):\d+|SELECT |INSERT |syntax error|violates|relation "|QueryFailed|TypeError|ECONN/;

let mesh: Mesh;
let pool: Pool;
let known: Known;
let lostKeys: () => Promise<string[]>;
const overloads = new Overloads();
/** By account, and by Idempotency-Key. */
const refused = { accounts: [] as string[], keys: [] as string[] };
/** Calls that named something real at least once. */
const found = new Set<string>();

async function prepare(): Promise<void> {
  pool = new Pool(mesh.address, { connections: AT_ONCE, headersTimeout: 60_000, bodyTimeout: 60_000 });
  known = await knownReferences(mesh);
  for (const service of WATCHED) await noteChanges(service, (sql) => mesh.rows(service, sql));
  lostKeys = await keysInHand(mesh);
}

interface Heard {
  readonly status: number;
  readonly text: string;
  readonly headers: Dispatcher.ResponseData['headers'];
}

/** What a request hears in the end: of a machine without time it is asked up to five times more. */
async function answerTo(request: Dispatcher.RequestOptions, name: string, patience = 5): Promise<Heard> {
  const response = await pool.request(request);
  const heard = { status: response.statusCode, text: await textOf(response), headers: response.headers };
  if (!overloads.isOne(name, heard.status, heard.text) || patience === 0) return heard;
  await setTimeout(2_000);
  return answerTo(request, name, patience - 1);
}

/** Mostly sent by an account that sends nothing else, so that what it left behind can be found. Answers with what is wrong about the answer. */
async function complaintsAbout(hostile: Hostile, number: number): Promise<string[]> {
  const { operation, asker, path, headers, body } = hostile;
  const token = await mesh.tokenFor({ ...asker, roles: [asker.role] });
  const request = {
    method: operation.method.toUpperCase() as 'GET',
    path,
    headers: { ...headers, authorization: `Bearer ${token}` },
    body: body ?? null,
  };
  const { status, text, headers: answered } = await answerTo(request, operation.name);
  const complaints: string[] = [];
  if (status >= 500) complaints.push(`answers ${String(status)}`);
  if (status !== 404) found.add(operation.name);
  if (status >= 400) {
    if (asker !== OWNER) refused.accounts.push(asker.sub);
    refused.keys.push(headers['idempotency-key'] ?? '');
    if (LEAKS.test(text)) complaints.push('tells how it is built');
    // Which field is wrong, a problem says; nothing that a field held.
    const names = sentNames(hostile);
    const withoutNames = (_: string, pointer: string): string => pointer.split(/[/?]/).filter((part) => !names.has(part)).join('/'); // prettier-ignore
    const said = text.replaceAll(/"pointer":"([^"]*)"/g, withoutNames) + JSON.stringify(answered);
    if (said.includes(MARK)) complaints.push('repeats what it was sent');
    if (text !== '' && !/^application\/problem\+json|^text\/html/.test(String(answered['content-type'])))
      complaints.push('refuses without a problem');
  } else if (headers['idempotency-key'] !== undefined && operation.method !== 'get' && number % 3 === 0) {
    const again = await answerTo(request, operation.name);
    if (again.status >= 500) complaints.push(`answers ${String(again.status)} to its repetition`);
  }
  return complaints.map(
    (what) =>
      `#${String(number)} ${operation.name} as ${asker.role} ${what}: ${path} ${String(body ?? '').slice(0, 300)} → ${text.slice(0, 300)}`,
  );
}

export function fuzzing(started: () => Mesh): void {
  beforeAll(async () => {
    mesh = started();
    await prepare();
  });
  afterAll(() => pool.close());

  test(`${String(REQUESTS)} hostile requests, seed ${FUZZ_SEED}: no 5xx but for want of time, no trace, nothing repeated`, async () => {
    const dice = new Dice(Number(FUZZ_SEED));
    const complaints: string[] = [];
    let sent = 0;
    const end = FUZZ_SECONDS === undefined ? Infinity : performance.now() + Number(FUZZ_SECONDS) * 1_000;
    const work = async (): Promise<void> => {
      while (sent < REQUESTS && complaints.length < 200 && performance.now() < end) {
        const number = sent++;
        // In turn, so that the smallest run meets every call.
        const operation = OPERATIONS[number % OPERATIONS.length];
        if (operation === undefined) return;
        const name = `fuzz-${FUZZ_SEED}-${String(number)}`;
        complaints.push(...(await complaintsAbout(hostileRequest(operation, known(operation), name, dice), number)));
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, work));
    process.stdout.write(`${String(sent)} hostile requests: ${String(overloads)}\n`);
    expect(complaints).toEqual([]);
    expect(overloads.total).toBeLessThanOrEqual(overloads.limit);
    if (FUZZ_SECONDS === undefined) expect(sent).toBe(REQUESTS);
  }, 7_200_000);

  test('whatever stands in an address is there, so that requests get further than that', () => {
    const nameless = OPERATIONS.flatMap((call) => {
      const { names } = known(call);
      return [...call.path.matchAll(/\{(\w+)\}/g)].filter(([, name = '']) => (names[name] ?? []).join('') === '').map(() => call.name);
    });
    expect(nameless).toEqual([]);
    // Of few requests some are about nothing by chance.
    if (REQUESTS > 50 * OPERATIONS.length) expect(OPERATIONS.filter(({ name }) => !found.has(name)).map(({ name }) => name)).toEqual([]);
  });

  test('a refused request changed nothing: no row of any table, no audit entry of a change and no remembered answer', async () => {
    expect(refused.accounts.length).toBeGreaterThan(FUZZ_SECONDS === undefined ? REQUESTS / 4 : 0);
    const keys = refused.keys.filter((key) => key.length === 36);
    const left = await Promise.all([
      ...WATCHED.flatMap((service) => [
        mesh.rows<{ what: string }>(
          service,
          `SELECT DISTINCT '${service}.' || name AS what FROM noted.change WHERE split_part(user_id, '|', 2) = ANY ($1) AND name <> ALL ($2)`,
          [refused.accounts, WRITTEN_BY_REFUSED],
        ),
        mesh.rows<{ what: string }>(
          service,
          `SELECT DISTINCT e.action AS what FROM audit_entry e WHERE split_part(e.actor, '|', 2) = ANY ($1) AND e.action <> ALL ($2)`,
          [refused.accounts, RECORDED_OF_REFUSED],
        ),
      ]),
      ...SERVICES.map((service) =>
        mesh.rows<{ what: string }>(service, `SELECT DISTINCT 'answer' AS what FROM idempotency_key WHERE key = ANY ($1)`, [keys]),
      ),
    ]);
    expect([...left.flat(), ...(await mesh.rows('intake', FILES_OF_REFUSED, [refused.accounts]))]).toEqual([]);
    expect(await lostKeys()).toEqual([]);
    // Else nothing was noted of anybody.
    const [noted] = await mesh.rows<{ count: number }>('intake', 'SELECT count(*)::int AS count FROM noted.change');
    expect(noted?.count).toBeGreaterThan(0);
  });

  test('and the mesh works as before', async () => {
    // Some of it was right: returns may be suspended by now, and are registered and reviewed all the same.
    const caseRef = await registered(mesh, baselineCase(mesh));
    await until(
      async () => ((await mesh.get('olga.officer', `/api/returns/${caseRef}`)).body as { review: object | null }).review ?? undefined,
    );
    expect((await mesh.get('otto.operator', '/api/health')).status).toBe(200);
  }, 60_000);
}
