import { randomUUID } from 'node:crypto';
import { baselineEvidence, baselineFacts, baselineWindow } from '@safeguard/testing';
import pg from 'pg';
import type { RunningSystem } from './running-system.js';

const CONCURRENCY = 16;
/** How long a client retries with the same idempotency key, which covers a service's restart. */
const TRY_FOR_MS = 90_000;
const SYSTEM_NAME = 'fault-test';

/** Returns a complete, favourable case (V-0) with its own file number. */
function completeFile(number: string): string {
  const today = new Date().toISOString().slice(0, 10);
  return JSON.stringify({
    facts: baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11', languages: ['sq'] }),
    persons: [{ role: 'principal', ageBand: '21-29' }],
    evidence: baselineEvidence(today),
    travelWindow: baselineWindow(today),
    externalReferences: [{ system: SYSTEM_NAME, number }],
  });
}

async function machineToken(system: RunningSystem): Promise<string> {
  const clientId = 'authority-north-case-system';
  const response = await fetch(`${system.issuer}/token`, {
    method: 'POST',
    headers: { authorization: `Basic ${Buffer.from(`${clientId}:demo-secret-of-${clientId}`).toString('base64')}` },
    body: new URLSearchParams({ grant_type: 'client_credentials' }),
  });
  if (!response.ok) throw new Error(`no machine token: ${String(response.status)}`);
  return ((await response.json()) as { access_token: string }).access_token;
}

/**
 * Registers `count` cases under `name`, retrying requests that get no response. Calls `onDone` with the running total. Several `gateways`
 * are used in turn, as by a load balancer.
 */
export async function register(
  system: RunningSystem,
  name: string,
  count: number,
  onDone: (done: number) => void,
  gateways: readonly string[] = [system.address],
): Promise<void> {
  const token = await machineToken(system);
  let next = 0;
  let done = 0;
  const one = async (index: number): Promise<void> => {
    const [key, body, until] = [randomUUID(), completeFile(`${name}-${String(index)}`), Date.now() + TRY_FOR_MS];
    for (let turn = index; ; turn += 1) {
      const response = await fetch(`${gateways[turn % gateways.length] ?? ''}/api/returns`, {
        method: 'POST',
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json', 'idempotency-key': key },
        body,
        signal: AbortSignal.timeout(15_000),
      }).catch(() => undefined);
      const status = response?.status;
      await response?.arrayBuffer().catch(() => undefined);
      if (status === 201) return;
      if (status !== undefined && status < 500 && status !== 429) throw new Error(`refused: ${String(status)}`);
      if (Date.now() > until) throw new Error(`not registered within ${String(TRY_FOR_MS)} ms, last answer ${String(status)}`);
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
  };
  const worker = async (): Promise<void> => {
    while (next < count) {
      await one(next++);
      onDone((done += 1));
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, worker));
}

/** Records a crisis, as an analyst, in the destination region of all these cases. */
export async function enterCrisis(system: RunningSystem): Promise<void> {
  const crisis = { country: 'AL', region: 'AL-11', flag: 'crisisEvent', value: 'yes', source: 'invented for this test' };
  const response = await fetch(`${system.address}/api/country-events`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${await system.token('ana.analyst')}`,
      'content-type': 'application/json',
      'idempotency-key': randomUUID(),
    },
    body: JSON.stringify({ ...crisis, from: new Date().toISOString().slice(0, 10) }),
  });
  if (response.status !== 201) throw new Error(`refused: ${String(response.status)}`);
}

async function query<T extends pg.QueryResultRow>(system: RunningSystem, database: string, sql: string, values: unknown[]): Promise<T[]> {
  const client = new pg.Client({ connectionString: system.databaseUrl(database) });
  await client.connect();
  try {
    return (await client.query<T>(sql, values)).rows;
  } finally {
    await client.end();
  }
}

/** Counts for the cases registered under one name. Each step should have happened exactly once. */
export interface Tally {
  readonly returns: number;
  /** Cases whose number of current reviews, in intake and in country-risk, is not one. */
  readonly reviewedOtherThanOnce: number;
  readonly askedOtherThanOnce: number;
  readonly alertedOtherThanOnce: number;
  readonly awaitingSupport: number;
  /** Queued messages, including failed ones that await a retry. NaN if the count is unavailable. */
  readonly onTheWay: number;
  readonly deadLetters: number;
  readonly unsent: number;
}

/** Counts the registered cases, and those that have a second review in country-risk or intake, have a third anywhere, or are blocked. */
export async function renewals(system: RunningSystem): Promise<Record<'cases' | 'made' | 'arrived' | 'doubled' | 'blocked', number>> {
  const cases = await query<{ case_ref: string; reviews: number; state: string }>(
    system,
    'safeguard_intake',
    `SELECT p.case_ref, p.state, (SELECT count(*)::int FROM risk_review r WHERE r.return_id = p.return_id) AS reviews
       FROM external_reference e JOIN planned_return p USING (return_id) WHERE e.system = $1`,
    [SYSTEM_NAME],
  );
  const made = await query<{ reviews: number }>(
    system,
    'safeguard_country_risk',
    'SELECT count(*)::int AS reviews FROM risk_review WHERE case_ref = ANY ($1) GROUP BY case_ref',
    [cases.map((each) => each.case_ref)],
  );
  return {
    cases: cases.length,
    made: made.filter(({ reviews }) => reviews === 2).length,
    arrived: cases.filter(({ reviews }) => reviews === 2).length,
    doubled: [...cases, ...made].filter(({ reviews }) => reviews > 2).length,
    blocked: cases.filter(({ state }) => state === 'blocked').length,
  };
}

export async function tally(system: RunningSystem, name: string): Promise<Tally> {
  const cases = await query<{ case_ref: string; reviews: number; requests: number; state: string }>(
    system,
    'safeguard_intake',
    `SELECT p.case_ref, p.state,
       (SELECT count(*)::int FROM risk_review r WHERE r.return_id = p.return_id AND r.revision = p.revision) AS reviews,
       (SELECT count(*)::int FROM support_request s WHERE s.return_id = p.return_id AND s.revision = p.revision) AS requests
     FROM external_reference e JOIN planned_return p USING (return_id) WHERE e.system = $1 AND e.number LIKE $2 || '-%'`,
    [SYSTEM_NAME, name],
  );
  const refs = cases.map((each) => each.case_ref);
  const countBy = async (database: string, sql: string): Promise<number[]> => {
    const rows = await query<{ case_ref: string; n: number }>(system, database, sql, [refs]);
    const counts = new Map(rows.map((row) => [row.case_ref, row.n]));
    return refs.map((ref) => counts.get(ref) ?? 0);
  };
  const reviews = await countBy(
    'safeguard_country_risk',
    'SELECT case_ref, count(*)::int AS n FROM risk_review WHERE case_ref = ANY ($1) AND revision = 1 GROUP BY case_ref',
  );
  const requests = await countBy(
    'safeguard_reintegration_partner',
    'SELECT case_ref, count(*)::int AS n FROM support_request WHERE case_ref = ANY ($1) GROUP BY case_ref',
  );
  const alerts = await countBy(
    'safeguard_notification',
    "SELECT case_ref, count(*)::int AS n FROM alert WHERE case_ref = ANY ($1) AND code = 'AL-01' GROUP BY case_ref",
  );
  const token = await system.token('otto.operator');
  const queues = await Promise.all(
    ['intake', 'country-risk', 'reintegration-partner', 'notification'].map(async (service) => {
      const response = await fetch(`${system.address}/api/queues/${service}`, { headers: { authorization: `Bearer ${token}` } });
      return (await response.json()) as { queues: { waiting: number }[] | null; unsent: number; deadLetters: number };
    }),
  );
  const others = (counts: readonly number[]): number => counts.filter((count) => count !== 1).length;
  return {
    returns: cases.length,
    reviewedOtherThanOnce: others(cases.map((each) => each.reviews)) + others(reviews),
    askedOtherThanOnce: others(cases.map((each) => each.requests)) + others(requests),
    alertedOtherThanOnce: others(alerts),
    awaitingSupport: cases.filter((each) => each.state === 'awaiting-support').length,
    onTheWay: queues.flatMap((of) => of.queues ?? [{ waiting: NaN }]).reduce((sum, { waiting }) => sum + waiting, 0),
    deadLetters: queues.reduce((sum, of) => sum + of.deadLetters, 0),
    unsent: queues.reduce((sum, of) => sum + of.unsent, 0),
  };
}
