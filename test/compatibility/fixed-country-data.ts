import type { Override } from '@safeguard/platform';
import { EmbeddedLoader } from '../../apps/country-risk/src/country-data/indicator/embedded.loader.js';
import { compileRulebook } from '../../apps/country-risk/src/rulebook/compile-rulebook.js';
import { SHIPPED_RULEBOOK } from '../../apps/country-risk/src/rulebook/rulebook.service.js';
import type { TestSystem } from '../e2e/test-system.js';

/**
 * Keeps the stored indicators and rulebook in force. A later release's indicators and rulebook would rightly send every open return to a
 * new review.
 */
export async function fixedCountryData(system: TestSystem): Promise<Override[]> {
  const [stored] = await system.rows<{ content: string }>(
    'country-risk',
    'SELECT content FROM rulebook JOIN rulebook_in_force USING (digest)',
  );
  return [
    [EmbeddedLoader, { load: () => Promise.resolve() }],
    [SHIPPED_RULEBOOK, compileRulebook(JSON.parse(stored!.content))],
  ];
}
