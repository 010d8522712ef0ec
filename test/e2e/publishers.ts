import { dayFrom } from './cases.js';
import type { Mesh } from './mesh.js';

/** A file that Ana uploaded for a new publisher. */
export async function uploadedScores(mesh: Mesh): Promise<string> {
  const file = 'Country,Score\nIceland,91\nChile,58\nFiji,37\n';
  return ((await mesh.upload('ana.analyst', '/api/publishers/uploads', 'text/csv', file)).body as { uploadId: string }).uploadId;
}

/** A publisher that Ana proposed, for countries that no example return goes to. */
export async function proposedPublisher(mesh: Mesh): Promise<string> {
  const { status, body } = await mesh.send('ana.analyst', 'post', '/api/publishers', {
    ...{ uploadId: await uploadedScores(mesh), layout: { sheet: '', headerRow: 1, countryColumn: 'A', valueColumn: 'B' } },
    ...{ publisher: 'Invented Institute', title: 'Access to courts', licence: 'CC BY 4.0', address: 'https://institute.example' },
    ...{ dimension: 'D2', direction: 'higher-is-better', scale: { min: 0, max: 100 }, thresholds: { moderate: 60, high: 40, extreme: 20 } },
    ...{ staleAfterMonths: 24, edition: 'first', referenceEnd: dayFrom(mesh, -30) },
  });
  expect(status).toBe(201);
  return (body as { publisherId: string }).publisherId;
}
