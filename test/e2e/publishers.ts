import { dayFrom } from './cases.js';
import type { TestSystem } from './test-system.js';

/** Uploads a score file for a new publisher as an analyst, and returns the upload's id. */
export async function uploadedScores(system: TestSystem): Promise<string> {
  const file = 'Country,Score\nIceland,91\nChile,58\nFiji,37\n';
  return ((await system.upload('ana.analyst', '/api/publishers/uploads', 'text/csv', file)).body as { uploadId: string }).uploadId;
}

/** Proposes a publisher as an analyst, covering only countries that no example return goes to. */
export async function proposedPublisher(system: TestSystem): Promise<string> {
  const { status, body } = await system.send('ana.analyst', 'post', '/api/publishers', {
    ...{ uploadId: await uploadedScores(system), layout: { sheet: '', headerRow: 1, countryColumn: 'A', valueColumn: 'B' } },
    ...{ publisher: 'Invented Institute', title: 'Access to courts', licence: 'CC BY 4.0', address: 'https://institute.example' },
    ...{ dimension: 'D2', direction: 'higher-is-better', scale: { min: 0, max: 100 }, thresholds: { moderate: 60, high: 40, extreme: 20 } },
    ...{ staleAfterMonths: 24, edition: 'first', referenceEnd: dayFrom(system, -30) },
  });
  expect(status).toBe(201);
  return (body as { publisherId: string }).publisherId;
}
