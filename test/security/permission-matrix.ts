import { ROLES } from '@safeguard/contracts';
import { relationsOf } from '@safeguard/identity';
import type { Act } from '@safeguard/identity';
import type { DatabaseService } from '@safeguard/testing';
import { randomUUID } from 'node:crypto';
import { Pool } from 'undici';
import type { TestSystem } from '../e2e/test-system.js';
import { NOT_AUDITED } from '../openapi/audited-routes.js';
import { knownReferences } from './known-references.js';
import type { TargetLookup } from './known-references.js';
import { OPERATIONS, resolved, sampleOf, textOf } from './operations.js';
import type { Operation, Schema } from './operations.js';
import { sampleEvery } from './sampling.js';
import { startDryRun } from './dry-run.js';
import { hasRelationship, resourcesIn } from './resources.js';
import type { Caller, Resource, Resources } from './resources.js';

/**
 * Checks every operation, role and organisation against the policy, through the gateway, with valid requests about existing resources. A
 * permitted caller must reach the commit, and any other must be rejected. No caller may read or change another's resources.
 * `rights-on-cases` covers the case states.
 * `npm test` tries each operation on an owned resource with one role per relationship, and a sample of the rest. TEST_FULL=1 tries all, and
 * TEST_PART=2/8 the second of eight shards.
 */
const STEP = 23;
const CONCURRENCY = 8;
const SERVICES: readonly DatabaseService[] = ['intake', 'country-risk', 'reintegration-partner', 'notification', 'issuer'];
const ORGANISATIONS = ['authority-north', 'ngo-harbour', 'elsewhere'];
/** `rights-on-cases` tests these routes in every state. */
const ON_CASES = /^\/api\/returns\/\{caseRef\}(?!\/(arrival|concern))/;
/** Resources that are the same for every authorised caller. */
const SHARED_RESOURCES =
  /\/(countries|country-events|country-reports|rulebook|papers|dead-letters|audit|document-samples|indicator-imports|publishers|partners\/(imports|serving)|jobs\/country-risk)\//;
/**
 * Routes that address a resource by name. Each organisation has its own set of names, so a path cannot refer to another organisation's
 * resource.
 */
const BY_OWN_NAME = /\/imports\/mappings\/\{name\}/;

type Call = Operation & { readonly act: Act };
interface Attempt {
  readonly call: Call;
  readonly asker: Caller;
}
const CALLS = OPERATIONS.filter((operation): operation is Call => operation.act !== undefined);
const CALLERS: readonly Caller[] = ROLES.flatMap((role) => [
  ...ORGANISATIONS.map((organisation) => ({ sub: `${organisation}.${role}`, role, organisation })),
  { sub: `colleague.${role}`, role, organisation: 'authority-north' },
]);
const ATTEMPTS: readonly Attempt[] = CALLS.flatMap((call) => CALLERS.map((asker) => ({ call, asker })));

/**
 * Whether this is the first permitted role with these relationships. Later roles with the same relationships are subject to the same check.
 */
function isFirstOfItsKind({ call: { act }, asker: { role } }: Attempt): boolean {
  const kind = relationsOf(role, act).join();
  return kind !== '' && ROLES.find((other) => relationsOf(other, act).join() === kind) === role;
}

interface Answer {
  readonly status: number;
  readonly text: string;
  readonly outcome: 'kept out' | 'refused' | 'nothing' | 'through';
}

/** Returns the smallest valid body, with the fields that the resource needs. A liaison also names the partner. */
function bodyOf(schema: Schema, { role }: Caller, { body, spoken }: Partial<Resource>): unknown {
  const sample = sampleOf(schema, body);
  const bodyEntries = Object.entries({ ...body, ...(role === 'partner-liaison' ? spoken : {}) });
  const known = resolved(schema).properties ?? {};
  return { ...(sample as object), ...Object.fromEntries(bodyEntries.filter(([field]) => Object.hasOwn(known, field))) };
}

const isRevisionOptional = ({ parameters }: Call): boolean =>
  parameters.some(({ name, required }) => name === 'If-Match' && required !== true);

/** Returns the query string with the operation's required parameters. */
function queryOf({ parameters }: Call, at: Readonly<Record<string, string>>): string {
  const required = parameters.filter(({ in: where, required: must }) => where === 'query' && must === true);
  const query = new URLSearchParams(
    Object.fromEntries(required.map(({ name, schema = {} }) => [name, at[name] ?? String(sampleOf(schema))])),
  );
  return query.size === 0 ? '' : `?${query.toString()}`;
}

/** Cases in which a caller with the permission and their own resource is still refused, for another reason. */
const EXPECTED_REFUSALS: readonly (readonly [of: RegExp, why: string])[] = [
  [/^POST .*\/invitations\/\{invitationId\}\/release /, 'Another operator or senior officer must approve this.'],
  // The account is a partner's, and only staff change roles.
  [/^POST .*\/accounts\/\{accountId\}\/roles /, 'You may not give this account these roles.'],
  [/^PATCH .*\/partners\/\{id\} by partner-coordinator$/, 'Only a senior officer or an operator can make this change'],
  [/^GET .*\/first-rows by assessor$/, 'This job does not exist'],
  [/^POST .*\/referrals\/.* by (representative|counsellor)$/, 'Only these roles may record this'],
  [/^GET .*\/referrals\/.*\/files\/\{fileId\} by counsellor$/, 'you may not open it'],
  [/^GET .*\/referrals\/.*\/letter by (monitor|counsellor)$/, 'your role may not read its reasons'],
];

/** These rules are checked only after the resource was found to be the caller's. */
const LATE_REFUSALS = /"rule":"former-lead"|You may not give this account these roles/;

/** Describes what is wrong with the response, or returns undefined. */
function faultOf({ call, asker }: Attempt, resource: Resource | undefined, { status, outcome, text }: Answer): string | undefined {
  const relations = relationsOf(asker.role, call.act);
  const attempt = `${call.name} by ${asker.sub}: ${String(status)} ${text.slice(0, 300)}`;
  if (status >= 500 || status === 401) return attempt;
  if (relations.length === 0) return outcome === 'kept out' ? undefined : `${attempt}, who has no such right`;
  if (outcome === 'kept out') return `${attempt}, who has the right`;
  if (text.includes('/problems/unaudited') && !(call.name in NOT_AUDITED)) return `${attempt}, of which the audit log would not know`;
  if (resource === undefined) return undefined;
  const isTheirs = hasRelationship(resource, asker, relations);
  if (outcome === 'through' && !isTheirs) return `${attempt}, whose it is not`;
  const isLawful = EXPECTED_REFUSALS.some(([of, why]) => of.test(`${call.name} by ${asker.role}`) && text.includes(why));
  return outcome === 'refused' && isTheirs && !isLawful ? `${attempt}, whose it is` : undefined;
}

export function permissionMatrix(started: () => TestSystem): void {
  let system: TestSystem;
  let pool: Pool;
  let known: TargetLookup;
  let resources: Resources;
  const ends: (() => Promise<void>)[] = [];
  beforeAll(async () => {
    system = started();
    pool = new Pool(system.address, { connections: CONCURRENCY, headersTimeout: 60_000, bodyTimeout: 60_000 });
    [known, resources] = [await knownReferences(system), await resourcesIn(system)];
    for (const service of SERVICES) ends.push(await startDryRun(service, (sql) => system.rows(service, sql)));
  });
  afterAll(async () => {
    for (const end of ends) await end();
    await pool.close();
  });

  const resourceOf = ({ name, path }: Call): Resource | undefined =>
    ON_CASES.test(path) ? undefined : resources.find(([call]) => call.test(name))?.[1];

  async function answer({ call, asker }: Attempt, resource: Partial<Resource> = {}): Promise<Answer> {
    const { at = {}, version = 1 } = resource;
    const { names } = known(call);
    const path = call.path.replaceAll(/\{(\w+)\}/g, (_, name: string) => at[name] ?? names[name]?.[0] ?? randomUUID());
    const response = await pool.request({
      method: call.method.toUpperCase(),
      path: path + queryOf(call, at),
      headers: {
        authorization: `Bearer ${await system.tokenFor({ ...asker, roles: [asker.role] })}`,
        ...(call.method === 'get' ? {} : { 'idempotency-key': randomUUID() }),
        ...(call.method === 'get' || isRevisionOptional(call) ? {} : { 'if-match': `"${String(version)}"` }),
        ...(call.body === undefined ? {} : { 'content-type': 'application/json' }),
      },
      body: call.body === undefined ? null : JSON.stringify(bodyOf(call.body, asker, resource)),
    });
    const text = await textOf(response);
    const status = response.statusCode;
    const { type, act } = (text.startsWith('{') ? JSON.parse(text) : {}) as { type?: string; act?: string };
    // The permission guard names the action that it refused. A use case's own rule gives a different problem.
    if (type === '/problems/forbidden' && act === call.act) return { status, text, outcome: 'kept out' };
    if (status === 403 || status === 404) return { status, text, outcome: 'refused' };
    // Detects lists that omit the resource, and batch responses that report it as not found.
    const isSilent = Object.values(at).every((id) => !text.includes(id)) || text.includes('/problems/not-found');
    return { status, text, outcome: status < 300 && isSilent ? 'nothing' : 'through' };
  }

  test('every resource in a path is either shared or has an owner known to this test', () => {
    const named = CALLS.filter(
      ({ path }) => path.includes('{') && ![ON_CASES, SHARED_RESOURCES, BY_OWN_NAME].some((kind) => kind.test(path)),
    );
    expect(named.filter((call) => resourceOf(call) === undefined).map(({ name }) => name)).toEqual([]);
  });

  test('every operation admits only the callers that the table names, and only to their own resources', async () => {
    const chosen = ATTEMPTS.filter(
      (each, index) => (resourceOf(each.call) !== undefined && isFirstOfItsKind(each)) || sampleEvery(STEP)(each, index),
    );
    const wrong: string[] = [];
    const reached = new Set<string>();
    const next = chosen.values();
    const work = async (): Promise<void> => {
      for (const each of next) {
        const resource = resourceOf(each.call);
        const given = await answer(each, resource);
        const complains = faultOf(each, resource, given);
        if (complains !== undefined) wrong.push(complains);
        // 415 means that the job was found and the operation expects a file.
        if (given.status < 300 || [409, 415].includes(given.status) || LATE_REFUSALS.test(given.text)) reached.add(each.call.name);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, work));
    expect(wrong).toEqual([]);
    // Each operation must succeed for some caller, or its refusals would prove nothing about permissions.
    const about = CALLS.filter((call) => resourceOf(call) !== undefined).map(({ name }) => name);
    expect(about.filter((name) => !reached.has(name))).toEqual([]);
    expect(about.length).toBeGreaterThan(50);
    process.stdout.write(`${String(chosen.length)} requests about rights, ${String(about.length)} calls about things of somebody\n`);
  }, 1_200_000);
}
