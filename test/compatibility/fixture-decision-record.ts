import { DEMO_USERS } from '@safeguard/identity';
import type { TestSystem } from '../e2e/test-system.js';

/** The archive's entries for a case's decision record, as a court would receive it. The decision must be in the signed audit log. */
export async function downloadDecisionRecord(system: TestSystem, caseRef: string): Promise<Record<string, Buffer>> {
  const headers = { authorization: `Bearer ${await system.tokenFor(DEMO_USERS['sara.senior'])}` };
  const response = await fetch(`${system.address}/api/returns/${caseRef}/decision-record`, { headers });
  if (!response.ok) throw new Error(await response.text());
  const [key] = (await system.get('mona.monitor', '/api/audit/intake/checkpoints')).body.keys;
  return { 'decision-record/record.zip': Buffer.from(await response.arrayBuffer()), 'decision-record/intake.vkey': Buffer.from(key) };
}
