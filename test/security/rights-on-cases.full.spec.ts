import { RETURN_STATES, ROLES } from '@safeguard/contracts';
import type { ReturnState, Role } from '@safeguard/contracts';
import { refusedDuring, relationsOf } from '@safeguard/identity';
import type { Act } from '@safeguard/identity';
import { baselineInterview } from '@safeguard/testing';
import type { TestUser } from '@safeguard/testing';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Pool } from 'undici';
import { ActingIntake } from '../../apps/intake/test/acting-intake.js';
import { addPerson, listPersons } from '../../apps/intake/test/case-file.js';
import type { CaseFile } from '../../apps/intake/test/case-file.js';
import { NOT_AUDITED } from '../openapi/audited-routes.js';
import { IN_STATE } from './case-states.js';
import { OPERATIONS, sampleOf } from './operations.js';
import type { Operation } from './operations.js';
import { sampleEvery } from './sampling.js';
import { startDryRun } from './dry-run.js';

/**
 * Checks every case operation against the policy, for each role, relationship and case state. None of the thousands of requests changes
 * anything. TEST_PART=2/8 sends the second of eight shards.
 */
const RELATIONSHIPS = ['own', 'elsewhere', 'invited', 'supporting'] as const;
type Relationship = (typeof RELATIONSHIPS)[number];
const CONCURRENCY = 6;
const ORGANISATIONS: Readonly<Record<Relationship, string>> = {
  own: 'authority-north',
  elsewhere: 'elsewhere',
  invited: 'legal-aid',
  supporting: 'ngo-harbour',
};
const INVITED: readonly Role[] = ['representative', 'guardian', 'counsellor', 'identifier', 'assessor'];

type Call = Operation & { readonly act: Act };
const CALLS = OPERATIONS.filter(
  (operation): operation is Call =>
    operation.act !== undefined && /^\/api\/returns\/\{caseRef\}(?!\/(arrival|concern))/.test(operation.path),
);

interface Attempt {
  readonly call: Call;
  readonly role: Role;
  readonly stands: Relationship;
  readonly state: ReturnState;
}

let intake: ActingIntake;
let pool: Pool;
/** A second case, for operations that name one. */
let relative: CaseFile;
const folder = mkdtempSync(join(tmpdir(), 'rights-'));
const files = new Map<ReturnState, CaseFile & { readonly actId: string }>();

const userOf = ({ role, stands: relationship }: Pick<Attempt, 'role' | 'stands'>): TestUser => ({
  sub: `${relationship}.${role}`,
  organisation: ORGANISATIONS[relationship],
  roles: [role],
});

beforeAll(async () => {
  intake = await ActingIntake.start({ INTAKE_FILES_FOLDER: folder });
  const issuer = intake.issuer.issuers[0]?.issuer ?? '';
  for (const state of RETURN_STATES) {
    const file = await IN_STATE[state](intake);
    if (state !== 'draft') {
      await addPerson(intake.outside, file);
      await listPersons(intake.outside, file);
    }
    const { rows } = await intake.outside.query<{ act_id: string }>('SELECT act_id FROM act WHERE return_id = $1 LIMIT 1', [file.returnId]);
    files.set(state, { ...file, actId: rows[0]?.act_id ?? randomUUID() });
    for (const role of INVITED)
      await intake.outside.query(
        `INSERT INTO case_access (return_id, user_id, role, granted_at, granted_by) VALUES ($1, $2, $3, now(), 'test')`,
        [file.returnId, `${issuer}|invited.${role}`, role],
      );
  }
  relative = await intake.given();
  pool = new Pool(await intake.app.getUrl(), { connections: CONCURRENCY });
});
afterAll(async () => {
  await pool.close();
  await intake.stop();
  rmSync(folder, { recursive: true });
});

/** Returns the outcome that the policy prescribes: the status and type of the refusal, or `through`. */
function expected({ call, role, stands: relationship, state }: Attempt): string {
  const relations = relationsOf(role, call.act);
  if (relations.length === 0) return '403 forbidden';
  // A partner is related to a case through its active support, and in this state there is none.
  const isWithoutSupport = relationship === 'supporting' && state === 'awaiting-support';
  const holds = relations.some((relation) =>
    relation === 'mandate' ? relationship !== 'own' : relation === relationship && !isWithoutSupport,
  );
  if (!holds || (state === 'draft' && relationship !== 'own')) return '404 not-found';
  // A draft has no reintegration plan, journey or assessment.
  if (state === 'draft' && /\/plan(\/|$)/.test(call.path)) return '404 not-found';
  if (state === 'draft' && /\/(gate-sheets|assessment|interview\/form|consent-form)$/.test(call.path)) return '409 not-submitted';
  // Registration applies to drafts, and an erasure checks its own preconditions.
  const reads = call.method === 'get' || ['return.register', 'erasure.request'].includes(call.act);
  if (reads) return 'through';
  if (state === 'draft') return '409 not-submitted';
  const refusal = refusedDuring(call.act, state);
  return refusal === undefined ? 'through' : `409 ${refusal}`;
}

async function answer(each: Attempt): Promise<string> {
  const file = files.get(each.state);
  if (file === undefined) throw new Error(`no case is ${each.state}`);
  const { method, path, body } = each.call;
  const query = QUERIES.find(([of]) => of.test(`${method} ${path}`))?.[1] ?? '';
  const token = await intake.issuer.token(userOf(each));
  const given = {
    actId: file.actId,
    by: path.endsWith('/withdrawal') ? 'person' : 'police',
    with: relative.caseRef,
    encounteredAt: intake.clock.now().toISOString(),
    draftDigest: '0'.repeat(64),
  };
  const address = path.replace('{caseRef}', file.caseRef).replace('{partId}', 'protection');
  const [type, content] = TAKES_A_FILE.test(`${method} ${path}`)
    ? [path.endsWith('/form') ? 'multipart/form-data' : 'application/pdf', '%PDF']
    : ['application/json', body && JSON.stringify(BODIES[each.call.name] ?? sampleOf(body, given))];
  const ask = () =>
    pool.request({
      method: method.toUpperCase(),
      path: address.replace(/\{\w+\}/g, () => randomUUID()) + query,
      headers: {
        ...{ authorization: `Bearer ${token}`, 'idempotency-key': randomUUID(), 'if-match': '"1"' },
        ...(content === undefined ? {} : { 'content-type': type }),
      },
      body: content ?? null,
    });
  let response = await ask();
  // An overloaded machine returns 503 to any caller, so the request is retried.
  for (let retriesLeft = 5; response.statusCode === 503 && retriesLeft > 0; retriesLeft -= 1) {
    await response.body.dump();
    await setTimeout(2_000);
    response = await ask();
  }
  const { statusCode: status } = response;
  const text = await response.body.text();
  const problem = (text.startsWith('{') ? JSON.parse(text) : {}) as { readonly type?: string; readonly detail?: string };
  // A missing part of the caller's own case is a different outcome from "no such case".
  const outcome =
    status === 404 && !/^(There is no such case|This case does not exist)/.test(problem.detail ?? '')
      ? 'no such part'
      : problem.type?.replace('/problems/', '');
  return `${String(status)} ${outcome ?? 'done'}${status === 422 ? ` ${text}` : ''}`;
}

/** The required query parameters. */
const QUERIES: readonly (readonly [of: RegExp, query: string])[] = [
  [/^get .*\/(identity|letter|\{caseRef\}\/files\/\{fileId\}|copy|journeys\/\{journeyId\})$/, '?purpose=oversight'],
  [/^post .*\/copy$/, '?redacted=true'],
  [/^get .*\/access\/elsewhere$/, '?userId=somebody'],
];
const TAKES_A_FILE = /^post .*\/(files|copy|receipt|interview\/form)$/;
/** Valid bodies that `sampleOf` cannot generate from the request schema. */
const BODIES: Readonly<Record<string, object>> = {
  'POST /api/returns/{caseRef}/interview': baselineInterview(),
  'POST /api/returns/{caseRef}/stop/end': { reasons: 'The threat was assessed, and no longer exists.' },
  'POST /api/returns/{caseRef}/senior-review': {
    outcome: 'favourable',
    answers: [{ safeguard: 'SG-44', reasons: 'The safety plan answers the threat.' }],
  },
  'PUT /api/returns/{caseRef}/assessment/parts/{partId}': { version: 0, text: {}, citations: [] },
};

const REFUSALS = /^(403 forbidden|404 not-found|409 not-submitted|5\d\d)/;
/** The dry run rolls back every audited request, including reads. A plain success therefore wrote no audit entry. */
const UNAUDITED = /^(409 unaudited|2\d\d)/;

interface Refused {
  readonly user: string;
  readonly act: Act;
  readonly caseRef: string;
}
/** Returns the refusals that are missing from the audit log. After a hundred refusals of one account, the log only counts further ones. */
async function unrecorded(refused: readonly Refused[]): Promise<unknown[]> {
  expect(refused.length).toBeGreaterThan(100);
  const { rows } = await intake.outside.query<Refused>(
    `SELECT DISTINCT r.* FROM json_to_recordset($1) AS r ("user" text, act text, "caseRef" text)
      WHERE (SELECT count(*) FROM audit_entry e WHERE e.action = 'access.refuse' AND e.actor = $2 || r."user") < 100
        AND NOT EXISTS (SELECT FROM audit_entry e WHERE e.action = 'access.refuse' AND e.actor = $2 || r."user"
                           AND e.subject = r."caseRef" AND e.detail ->> 'act' = r.act)`,
    [JSON.stringify(refused), `${intake.issuer.issuers[0]?.issuer ?? ''}|`],
  );
  return rows;
}

test('there is a case in each state', async () => {
  for (const [state, { caseRef }] of files) {
    const { body } = await intake.get('olga.officer', `/api/returns/${caseRef}`);
    expect({ caseRef, state: (body as { state: string }).state }).toEqual({ caseRef, state });
  }
});

test('every case operation follows the permission table, for every role, relationship and state', async () => {
  const all = CALLS.flatMap((call) =>
    ROLES.flatMap((role) => {
      // Without the permission, the guard refuses before any case is read, so one attempt is enough.
      if (relationsOf(role, call.act).length === 0) return [{ call, role, stands: 'own', state: 'approved' } as const];
      return RELATIONSHIPS.flatMap((relationship) => RETURN_STATES.map((state) => ({ call, role, stands: relationship, state })));
    }),
  );
  const chosen = all.filter(sampleEvery(1));
  await startDryRun('intake', (sql) => intake.outside.query(sql));
  const wrong: string[] = [];
  const tried = { count: 0 };
  const refused: Refused[] = [];
  const next = chosen.values();
  const work = async (): Promise<void> => {
    for (const each of next) {
      const [should, is] = [expected(each), await answer(each)];
      tried.count += 1;
      if (/^(403 forbidden|404 not-found)/.test(is))
        refused.push({ user: userOf(each).sub, act: each.call.act, caseRef: files.get(each.state)?.caseRef ?? '' });
      const fits =
        should === 'through' ? !REFUSALS.test(is) && (each.call.name in NOT_AUDITED || !UNAUDITED.test(is)) : is.startsWith(should);
      if (!fits) wrong.push(`${each.call.name} by ${each.role} (${each.stands}) while ${each.state}: ${is}, not ${should}`);
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, work));
  expect(wrong).toEqual([]);
  expect(tried.count).toBeGreaterThan(300);
  expect(await unrecorded(refused)).toEqual([]);
  process.stdout.write(`${String(tried.count)} requests about rights on cases\n`);
}, 1_800_000);

test('none of these requests recorded an action', async () => {
  const { rows } = await intake.outside.query<{ count: number }>(
    `SELECT count(*)::int AS count FROM act WHERE recorded_by LIKE '%|%.%' AND recorded_at > now() - interval '1 hour' AND organisation = 'elsewhere'`,
  );
  expect(rows[0]?.count).toBe(0);
});
