import { setTimeout as pause } from 'node:timers/promises';
import { sampleSize, until } from '@safeguard/testing';
import { baselineCase, dayFrom, registerCase } from '../e2e/cases.js';
import { TestSystem } from '../e2e/test-system.js';

const RACES = Number(process.env['RACES'] ?? sampleSize(48, 1_200));
/** The number of cases decided concurrently, each at its own moment around one change. The same cases are reused in every round. */
const CONCURRENCY = RACES > 1_000 ? 100 : 24;
/**
 * How long before and after the profile change the decisions are sent. The spread grows up to its maximum if, on a busy machine, no
 * decision arrives before the change.
 */
const AROUND_MS = { first: 120, most: 3_840 };
const PLACE = { country: 'AL', region: 'AL-11' };
const APPROVE = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start();
});
afterAll(() => system.stop());

/** Waits until no review is outdated and no message is queued or being handled. */
async function settled(): Promise<void> {
  await until(
    async () => {
      const [behind] = await system.rows<{ n: number }>(
        'country-risk',
        'SELECT (SELECT count(*) FROM country_profile WHERE settled_version < version)::int + (SELECT count(*) FROM outbox)::int AS n',
      );
      if (behind?.n !== 0) return undefined;
      // Checks that intake has country-risk's latest reviews, and has sent its resulting messages.
      const [sent] = await system.rows<{ caseRef: string; version: number }[] & { all: Record<string, number> }>(
        'country-risk',
        `SELECT coalesce(jsonb_object_agg(case_ref, outcome_digest), '{}') AS all FROM reviewed_return WHERE is_open AND review_id IS NOT NULL`,
      );
      const known = await system.rows<{ n: number }>(
        'intake',
        `SELECT count(*)::int AS n FROM jsonb_each_text($1::jsonb) AS sent (case_ref, digest)
         WHERE NOT EXISTS (SELECT FROM planned_return p CROSS JOIN LATERAL (
           SELECT outcome_digest FROM risk_review v WHERE v.return_id = p.return_id ORDER BY version DESC LIMIT 1) v
           WHERE p.case_ref = sent.case_ref::uuid AND v.outcome_digest = sent.digest)`,
        [JSON.stringify(sent?.all ?? {})],
      );
      const [waiting] = await system.rows<{ n: number }>('intake', 'SELECT count(*)::int AS n FROM outbox');
      return known[0]?.n === 0 && waiting?.n === 0 ? true : undefined;
    },
    60_000,
    'the queues to be empty',
  );
}

async function changeProfile(): Promise<string> {
  const event = { ...PLACE, flag: 'nonReturnAdvisory', value: 'yes', source: 'invented for a race', from: dayFrom(system, 0) };
  const answer = await system.send('ana.analyst', 'post', '/api/country-events', event);
  if (answer.status !== 201) throw new Error(`not recorded: ${JSON.stringify(answer.body)}`);
  return (answer.body as { eventId: string }).eventId;
}

/**
 * Decides each case at a different moment, and changes the country profile halfway through.
 * @returns the status of each decision, and the event.
 */
async function race(caseRefs: readonly string[], aroundMs: number): Promise<{ statuses: number[]; eventId: string }> {
  const decide = async (caseRef: string, index: number): Promise<number> => {
    await pause((aroundMs * 2 * index) / caseRefs.length);
    return (await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, APPROVE, 1)).status;
  };
  const change = pause(aroundMs).then(changeProfile);
  const statuses = await Promise.all(caseRefs.map(decide));
  return { statuses, eventId: await change };
}

const statesOf = (caseRefs: readonly string[]) =>
  system.rows<{ caseRef: string; state: string }>(
    'intake',
    'SELECT case_ref AS "caseRef", state FROM planned_return WHERE case_ref = ANY ($1::uuid[])',
    [caseRefs],
  );
/** Checks all cases in one query, because reading ten thousand of them separately would be too slow. */
const allIn = (caseRefs: readonly string[], state: string) =>
  until(async () => (await statesOf(caseRefs)).every((one) => one.state === state), 60_000, `all to be ${state}`);

/** Creates cases that are ready for a decision. */
async function readyCases(count: number): Promise<string[]> {
  const facts = { destinationCountry: PLACE.country, destinationRegion: PLACE.region };
  const caseRefs = await Promise.all(Array.from({ length: count }, () => registerCase(system, baselineCase(system, { facts }))));
  await allIn(caseRefs, 'awaiting-support');
  const requests = await until(async () => {
    const rows = await system.rows<{ id: string }>(
      'reintegration-partner',
      `SELECT support_request_id AS id FROM support_request WHERE case_ref = ANY ($1::uuid[])`,
      [caseRefs],
    );
    return rows.length === count ? rows : undefined;
  });
  await Promise.all(requests.map(({ id }) => confirmedAsAsked(id)));
  await allIn(caseRefs, 'ready-for-decision');
  return caseRefs;
}

async function confirmedAsAsked(id: string): Promise<void> {
  const { services } = await until(async () => {
    const { status, body } = await system.get('carla.coordinator', `/api/support-requests/${id}`);
    return status === 200 ? (body as { services: { code: string }[] }) : undefined;
  });
  const answer = await system.send('carla.coordinator', 'post', `/api/support-requests/${id}/confirmation`, {
    services: services.map(({ code }) => code),
    ...{ coversFrom: dayFrom(system, 21), coversTo: dayFrom(system, 23), caseworker: 'Caseworker on duty', alternate: 'Alternate on duty' },
  });
  if (answer.status !== 201) throw new Error(`not confirmed: ${JSON.stringify(answer.body)}`);
}

/**
 * Checks one case after its race.
 * @returns whether it was approved and then suspended.
 */
async function checkRaceOutcome(caseRef: string, status: number, state: string | undefined, wasSuspended: boolean): Promise<boolean> {
  // The gateway may time out (504) on an approval that was recorded anyway.
  const wasApproved = status === 200 || status === 201 || (status === 504 && state === 'suspended');
  // A failed approval was rejected (409) or could not be checked (503). Either way the case is blocked, unless it was already suspended.
  expect([wasApproved, state]).toEqual([wasApproved, wasApproved || wasSuspended ? 'suspended' : 'blocked']);
  if (!wasApproved) expect([409, 503, 504]).toContain(status);
  const departure = await system.send('olga.officer', 'post', `/api/returns/${caseRef}/departure`, {}, 1);
  expect([409, 503, 504]).toContain(departure.status);
  return wasApproved;
}

test(
  `in each of ${String(RACES)} races between a decision and a profile change, approval is refused or suspended, and no return departs`,
  async () => {
    const outcomes = { refused: 0, suspended: 0 };
    const caseRefs = await readyCases(CONCURRENCY);
    /** Cases approved in an earlier race. Their suspension ends only through another decision. */
    const suspended = new Set<string>();
    let aroundMs = AROUND_MS.first;
    while (outcomes.refused + outcomes.suspended < RACES || (outcomes.suspended === 0 && aroundMs < AROUND_MS.most)) {
      caseRefs.push(...caseRefs.splice(0, 7)); // Rotates the cases, so that each is decided at a different moment in each round.
      const { statuses, eventId } = await race(caseRefs, aroundMs);
      await settled();
      const stateOf = new Map((await statesOf(caseRefs)).map(({ caseRef, state }) => [caseRef, state]));
      const approved = await Promise.all(
        caseRefs.map((caseRef, index) => checkRaceOutcome(caseRef, statuses[index] ?? 0, stateOf.get(caseRef), suspended.has(caseRef))),
      );
      for (const [index, caseRef] of caseRefs.entries()) if (approved[index]) suspended.add(caseRef);
      outcomes.suspended += approved.filter(Boolean).length;
      outcomes.refused += approved.filter((one) => !one).length;
      if (!approved.includes(true)) aroundMs = Math.min(2 * aroundMs, AROUND_MS.most);
      const reason = 'The race is over, the advisory was invented.';
      for (const analyst of ['ana.analyst', 'anton.analyst'] as const) {
        const ended = await system.send(analyst, 'post', `/api/country-events/${eventId}/end`, { reason });
        expect([ended.status, ended.body]).toEqual([200, expect.anything()]);
      }
      await settled();
    }
    const [departed] = await system.rows<{ n: number }>(
      'intake',
      "SELECT count(*)::int AS n FROM planned_return WHERE state LIKE 'departed%'",
    );
    expect(departed?.n).toBe(0);
    process.stderr.write(`${String(outcomes.refused)} refused, ${String(outcomes.suspended)} approved and then suspended, none departed\n`);
    // Both outcomes must have occurred, or the test did not really race.
    expect(Math.min(outcomes.refused, outcomes.suspended)).toBeGreaterThan(RACES / 50);
  },
  RACES > 1_000 ? 5_400_000 : 300_000,
);
