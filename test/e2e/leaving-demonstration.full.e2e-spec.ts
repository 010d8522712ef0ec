import { until } from '@safeguard/testing';
import { baselineCase, caseOf, waitForState, createReadyCase } from './cases.js';
import { TestSystem } from './test-system.js';

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start();
});
afterAll(() => system.stop());

test('outside demonstration mode, an approval that rests on invented partners and indicators is suspended', async () => {
  const caseRef = await createReadyCase(system, baselineCase(system, { facts: { destinationCountry: 'MD', destinationRegion: 'MD-CU' } }));
  const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  const { revision } = (await caseOf(system, caseRef)).body;
  expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approve, revision)).body.state).toBe('approved');

  await system.restartService('reintegration-partner', { REINTEGRATION_PARTNER_DEMONSTRATION: 'false' });
  await waitForState(system, caseRef, 'suspended');
  await until(async () => (await system.get('otto.operator', '/api/alerts?code=AL-46')).body.items.length > 0, 60_000);

  await system.restartService('country-risk', { COUNTRY_RISK_DEMONSTRATION: 'false' });
  await until(
    async () => (await caseOf(system, caseRef)).body.openSafeguards.some(({ code }: { code: string }) => code === 'SG-15'),
    60_000,
  );
});
