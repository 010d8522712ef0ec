import { setTimeout } from 'node:timers/promises';
import { until } from '@safeguard/testing';
import type { DatabaseService } from '@safeguard/testing';
import { Pool } from 'undici';
import type { Dispatcher } from 'undici';
import { baselineCase, registerCase } from '../e2e/cases.js';
import type { TestSystem } from '../e2e/test-system.js';
import { SeededRandom, hostileRequest, MARK, sentNames } from './hostile-requests.js';
import type { HostileRequest } from './hostile-requests.js';
import { snapshotKeys } from './key-snapshot.js';
import { knownReferences } from './known-references.js';
import type { TargetLookup } from './known-references.js';
import { OPERATIONS, textOf } from './operations.js';
import { Overloads } from './overloads.js';
import { trackChanges } from './dry-run.js';
import { OWNER } from './resources.js';

/**
 * Fuzzes every API operation through the gateway with wrong types, bounds, injections, Unicode, headers and replays. Runs are repeatable.
 * FUZZ_SEED and FUZZ_REQUESTS choose the requests and their number, and FUZZ_SECONDS limits the time. TEST_FULL=1 sends 50,000 requests.
 */
const { FUZZ_SEED = '1', FUZZ_REQUESTS, FUZZ_SECONDS, TEST_FULL } = process.env;
const REQUESTS = Number(FUZZ_REQUESTS ?? (TEST_FULL === '1' ? 50_000 : 350));
const CONCURRENCY = 8;
/** The services that store responses for idempotent replay. The gateway stores none. */
const SERVICES: readonly DatabaseService[] = ['intake', 'country-risk', 'reintegration-partner', 'notification', 'issuer'];
const WATCHED: readonly DatabaseService[] = [...SERVICES, 'gateway'];

/**
 * Tables that a rejected request may write to. A handover read is audited before it is refused, and so is the refusal. Uploads enter a job
 * or a store, and are removed and their keys released if rejected. The test checks what remains in each. An interview
 * with mistakes is kept as a draft.
 */
const WRITTEN_BY_REFUSED: readonly string[] = ['audit_entry', 'audit_pending', 'job', 'stored_file', 'released_key', 'interview_draft'];
const FILES_OF_REFUSED = `
SELECT 'job' AS what FROM job WHERE split_part(created_by, '|', 2) = ANY ($1)
UNION ALL SELECT 'stored_file' FROM stored_file WHERE split_part(received_by, '|', 2) = ANY ($1)`;
/** Reading a package for its delivery is audited, even if the delivery then fails. */
const RECORDED_OF_REFUSED = ['handover.read', 'access.refuse', 'referral.send'];

/** Matches response text that would reveal implementation details to an attacker, or run in a browser. */
const LEAKS = /\n\s+at |node_modules|\.(ts|js):\d+|SELECT |INSERT |syntax error|violates|relation "|QueryFailed|TypeError|ECONN/;

let system: TestSystem;
let pool: Pool;
let known: TargetLookup;
let lostKeys: () => Promise<string[]>;
const overloads = new Overloads();
/** The accounts and idempotency keys of rejected requests. */
const refused = { accounts: [] as string[], keys: [] as string[] };
/** Operations that reached an existing resource at least once. */
const found = new Set<string>();

async function prepare(): Promise<void> {
  pool = new Pool(system.address, { connections: CONCURRENCY, headersTimeout: 60_000, bodyTimeout: 60_000 });
  known = await knownReferences(system);
  for (const service of WATCHED) await trackChanges(service, (sql) => system.rows(service, sql));
  lostKeys = await snapshotKeys(system);
}

interface FuzzResponse {
  readonly status: number;
  readonly text: string;
  readonly headers: Dispatcher.ResponseData['headers'];
}

/** Returns the final response, retrying up to five times while the machine is overloaded. */
async function sendWithRetries(request: Dispatcher.RequestOptions, name: string, retriesLeft = 5): Promise<FuzzResponse> {
  const response = await pool.request(request);
  const received = { status: response.statusCode, text: await textOf(response), headers: response.headers };
  if (!overloads.shouldRetry(name, received.status, received.text) || retriesLeft === 0) return received;
  await setTimeout(2_000);
  return sendWithRetries(request, name, retriesLeft - 1);
}

/**
 * Sends one hostile request and returns the faults in its response. Most requests use a single-use account, so that their side effects can
 * be traced.
 */
async function faultsInResponseTo(hostile: HostileRequest, number: number): Promise<string[]> {
  const { operation, asker, path, headers, body } = hostile;
  const token = await system.tokenFor({ ...asker, roles: [asker.role] });
  const request = {
    method: operation.method.toUpperCase() as 'GET',
    path,
    headers: { ...headers, authorization: `Bearer ${token}` },
    body: body ?? null,
  };
  const { status, text, headers: answered } = await sendWithRetries(request, operation.name);
  const faults: string[] = [];
  if (status >= 500) faults.push(`answers ${String(status)}`);
  if (status !== 404) found.add(operation.name);
  if (status >= 400) {
    if (asker !== OWNER) refused.accounts.push(asker.sub);
    refused.keys.push(headers['idempotency-key'] ?? '');
    if (LEAKS.test(text)) faults.push('tells how it is built');
    // A problem may name the invalid field, but must not repeat its value. A form shows what was typed again, as text.
    const names = sentNames(hostile);
    const withoutNames = (_: string, pointer: string): string => pointer.split(/[/?]/).filter((part) => !names.has(part)).join('/'); // prettier-ignore
    const isPage = String(answered['content-type']).startsWith('text/html');
    const repeats = isPage ? text.includes(`<script>${MARK}`) : text.replaceAll(/"pointer":"([^"]*)"/g, withoutNames).includes(MARK);
    if (repeats || JSON.stringify(answered).includes(MARK)) faults.push('repeats what it was sent');
    if (text !== '' && !/^application\/problem\+json|^text\/html/.test(String(answered['content-type'])))
      faults.push('refuses without a problem');
  } else if (headers['idempotency-key'] !== undefined && operation.method !== 'get' && number % 3 === 0) {
    const again = await sendWithRetries(request, operation.name);
    if (again.status >= 500) faults.push(`answers ${String(again.status)} to its repetition`);
  }
  return faults.map(
    (what) =>
      `#${String(number)} ${operation.name} as ${asker.role} ${what}: ${path} ${String(body ?? '').slice(0, 300)} → ${text.slice(0, 300)}`,
  );
}

export function fuzzing(started: () => TestSystem): void {
  beforeAll(async () => {
    system = started();
    await prepare();
  });
  afterAll(() => pool.close());

  test(`${String(REQUESTS)} hostile requests, seed ${FUZZ_SEED}: no 5xx except for overload, no stack trace, no echoed input`, async () => {
    const dice = new SeededRandom(Number(FUZZ_SEED));
    const faults: string[] = [];
    let sent = 0;
    const end = FUZZ_SECONDS === undefined ? Infinity : performance.now() + Number(FUZZ_SECONDS) * 1_000;
    const work = async (): Promise<void> => {
      while (sent < REQUESTS && faults.length < 200 && performance.now() < end) {
        const number = sent++;
        // Operations are used in turn, so that even the smallest run covers all of them.
        const operation = OPERATIONS[number % OPERATIONS.length];
        if (operation === undefined) return;
        const name = `fuzz-${FUZZ_SEED}-${String(number)}`;
        faults.push(...(await faultsInResponseTo(hostileRequest(operation, known(operation), name, dice), number)));
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, work));
    process.stdout.write(`${String(sent)} hostile requests: ${String(overloads)}\n`);
    expect(faults).toEqual([]);
    expect(overloads.total).toBeLessThanOrEqual(overloads.limit);
    if (FUZZ_SECONDS === undefined) expect(sent).toBe(REQUESTS);
  }, 7_200_000);

  test('every path parameter has a real value, so that requests get past the lookup', () => {
    const nameless = OPERATIONS.flatMap((call) => {
      const { names } = known(call);
      return [...call.path.matchAll(/\{(\w+)\}/g)].filter(([, name = '']) => (names[name] ?? []).join('') === '').map(() => call.name);
    });
    expect(nameless).toEqual([]);
    // In a small run, some operations miss every real resource by chance.
    if (REQUESTS > 50 * OPERATIONS.length) expect(OPERATIONS.filter(({ name }) => !found.has(name)).map(({ name }) => name)).toEqual([]);
  });

  test('a refused request changed nothing: no table row, no audit entry of a change and no stored response', async () => {
    expect(refused.accounts.length).toBeGreaterThan(FUZZ_SECONDS === undefined ? REQUESTS / 4 : 0);
    const keys = refused.keys.filter((key) => key.length === 36);
    const left = await Promise.all([
      ...WATCHED.flatMap((service) => [
        system.rows<{ what: string }>(
          service,
          `SELECT DISTINCT '${service}.' || name AS what FROM noted.change WHERE split_part(user_id, '|', 2) = ANY ($1) AND name <> ALL ($2)`,
          [refused.accounts, WRITTEN_BY_REFUSED],
        ),
        system.rows<{ what: string }>(
          service,
          `SELECT DISTINCT e.action AS what FROM audit_entry e WHERE split_part(e.actor, '|', 2) = ANY ($1) AND e.action <> ALL ($2)`,
          [refused.accounts, RECORDED_OF_REFUSED],
        ),
      ]),
      ...SERVICES.map((service) =>
        system.rows<{ what: string }>(service, `SELECT DISTINCT 'answer' AS what FROM idempotency_key WHERE key = ANY ($1)`, [keys]),
      ),
    ]);
    expect([...left.flat(), ...(await system.rows('intake', FILES_OF_REFUSED, [refused.accounts]))]).toEqual([]);
    expect(await lostKeys()).toEqual([]);
    // Proves that changes were tracked at all.
    const [noted] = await system.rows<{ count: number }>('intake', 'SELECT count(*)::int AS count FROM noted.change');
    expect(noted?.count).toBeGreaterThan(0);
  });

  test('the system still works afterwards', async () => {
    // Some requests were valid and may have suspended returns. Registration and review must still work.
    const caseRef = await registerCase(system, baselineCase(system));
    await until(
      async () => ((await system.get('olga.officer', `/api/returns/${caseRef}`)).body as { review: object | null }).review ?? undefined,
    );
    expect((await system.get('otto.operator', '/api/health')).status).toBe(200);
  });
}
