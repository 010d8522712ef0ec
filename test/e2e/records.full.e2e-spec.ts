import { baselineEvidence, baselineFacts, until } from '@safeguard/testing';
import { confirmAllServices, dayFrom, giveContent, waitForState } from './cases.js';
import { recordsWithGeneratedDestinations } from './ctdc.js';
import { TestSystem } from './test-system.js';

/** A slice of the 91,043 records; the import benchmark takes all of them. */
const ROWS = 1_000;
const COMPLETED = 6;

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start();
});
afterAll(() => system.stop());

const count = async (sql: string): Promise<number> =>
  (await system.rows<{ n: number }>('intake', `SELECT count(*)::int AS n FROM ${sql}`))[0]!.n;
const APPROVE = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };

async function imported(csv: string): Promise<{ rows: Record<string, number> }> {
  const preview = await system.upload('olga.officer', '/api/returns/imports', 'text/csv', csv);
  expect(preview.body).toMatchObject({ status: 'previewed', rows: { read: ROWS, accepted: ROWS, refused: 0 } });
  const job = `/api/jobs/intake/${String(preview.body.jobId)}`;
  expect((await system.send('olga.officer', 'post', `${job}/application`)).status).toBe(202);
  return until(async () => {
    const { body } = await system.get('olga.officer', job);
    return ['done', 'failed'].includes(body.status) ? body : undefined;
  }, 240_000);
}

test('imported register records are reviewed, get support requests, and are refused or approved on their own facts', async () => {
  const window = { earliest: dayFrom(system, 21), latest: dayFrom(system, 23) };
  const csv = recordsWithGeneratedDestinations(ROWS, window);
  expect((await imported(csv)).rows).toMatchObject({ applied: ROWS });

  // Each case has one review and one support request. None can be approved, because almost no facts are known.
  await until(async () => ((await count("planned_return WHERE state = 'under-review'")) === 0 ? 'all' : undefined), 120_000);
  await until(async () => (await count('support_request')) >= ROWS); // A review can block a case before its support request arrives.
  expect(await count('risk_review')).toBe(ROWS);
  expect(await count('support_request')).toBe(ROWS);
  expect(await count("planned_return WHERE state = 'blocked'")).toBe(ROWS);

  // Importing the same file again creates no duplicates.
  expect((await imported(csv)).rows).toMatchObject({ known: ROWS });
  expect(await count('planned_return')).toBe(ROWS);

  const cases = await system.rows<{ case_ref: string; destination: string; recruiter: string | null }>(
    'intake',
    `SELECT p.case_ref, r.destination_country AS destination, r.facts ->> 'traffickerRelation' AS recruiter
       FROM planned_return p JOIN return_revision r USING (return_id, revision) ORDER BY p.case_ref`,
  );
  // Some cases are completed, and can be approved once a partner confirms. Persons recruited by a relative are left out, because V-0 states
  // that no family is involved.
  const inReach = cases
    .filter(({ destination, recruiter }) => ['AL', 'GE'].includes(destination) && recruiter !== 'family')
    .slice(0, COMPLETED);
  for (const { case_ref: caseRef } of inReach) {
    const persons = (await system.get('olga.officer', `/api/returns/${caseRef}`)).body.persons as { personRef: string }[];
    const completed = await system.send(
      'olga.officer',
      'patch',
      `/api/returns/${caseRef}`,
      {
        facts: baselineFacts({ languages: ['en'] }),
        persons: [{ personRef: persons[0]!.personRef, role: 'principal', ageBand: '21-29' }],
        companionsKnown: true,
        evidence: baselineEvidence(dayFrom(system, 0)),
      },
      1,
    );
    expect({ status: completed.status, body: completed.body }).toMatchObject({ status: 200 });
    await giveContent(system, caseRef);
    await waitForState(system, caseRef, 'awaiting-support');
    // The review can finish before the partner's request is amended, and the first request can then no longer be confirmed.
    const amended = 'SELECT FROM support_request WHERE case_ref = $1 AND revision = 2';
    await until(async () => (await system.rows('reintegration-partner', amended, [caseRef])).length > 0);
    await confirmAllServices(system, caseRef);
    await waitForState(system, caseRef, 'ready-for-decision');
  }

  const outcomes = { approved: 0, refused: 0 };
  const completed = new Set(inReach.map(({ case_ref: caseRef }) => caseRef));
  for (const { case_ref: caseRef } of cases) {
    const revision = completed.has(caseRef) ? 2 : 1;
    const decided = await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, APPROVE, revision);
    if (decided.status < 300) outcomes.approved += 1;
    else {
      expect(decided).toMatchObject({ status: 409, body: { type: '/problems/not-cleared' } });
      expect(decided.body.obstacles.length).toBeGreaterThan(5);
      const refusal = { outcome: 'refuse', reasons: 'Too little is known to say that the return is safe.' };
      expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, refusal, revision)).status).toBeLessThan(300);
      outcomes.refused += 1;
    }
  }
  expect(outcomes).toEqual({ approved: COMPLETED, refused: ROWS - COMPLETED });
  expect(await count("planned_return WHERE state = 'approved'")).toBe(COMPLETED);
  expect(await count("planned_return WHERE state = 'refused'")).toBe(ROWS - COMPLETED);
});
