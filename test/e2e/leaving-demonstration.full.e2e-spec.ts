import { until } from '@safeguard/testing';
import { baselineCase, caseOf, inState, ready } from './cases.js';
import { Mesh } from './mesh.js';

let mesh: Mesh;
beforeAll(async () => {
  mesh = await Mesh.start();
});
afterAll(() => mesh.stop());

test('outside demonstration mode, an approval that rests on invented partners and indicators is suspended', async () => {
  const caseRef = await ready(mesh, baselineCase(mesh, { facts: { destinationCountry: 'MD', destinationRegion: 'MD-CU' } }));
  const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  const { revision } = (await caseOf(mesh, caseRef)).body;
  expect((await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approve, revision)).body.state).toBe('approved');

  await mesh.restartService('reintegration-partner', { REINTEGRATION_PARTNER_DEMONSTRATION: 'false' });
  await inState(mesh, caseRef, 'suspended');
  await until(async () => (await mesh.get('otto.operator', '/api/alerts?code=AL-46')).body.items.length > 0, 60_000);

  await mesh.restartService('country-risk', { COUNTRY_RISK_DEMONSTRATION: 'false' });
  await until(async () => (await caseOf(mesh, caseRef)).body.openSafeguards.some(({ code }: { code: string }) => code === 'SG-15'), 60_000);
});
