import type { Override } from '@safeguard/platform';
import { EmbeddedLoader } from '../../apps/country-risk/src/indicator/embedded.loader.js';
import { compileRulebook } from '../../apps/country-risk/src/rulebook/compile-rulebook.js';
import { SHIPPED_RULEBOOK } from '../../apps/country-risk/src/rulebook/rulebook.service.js';
import type { Mesh } from '../e2e/mesh.js';

/** Keeps the stored indicators and rulebook in force. Those of a later release would rightly send every open return to a new review. */
export async function fixedCountryData(mesh: Mesh): Promise<Override[]> {
  const [stored] = await mesh.rows<{ content: string }>(
    'country-risk',
    'SELECT content FROM rulebook JOIN rulebook_in_force USING (digest)',
  );
  return [
    [EmbeddedLoader, { takeIn: () => Promise.resolve() }],
    [SHIPPED_RULEBOOK, compileRulebook(JSON.parse(stored!.content))],
  ];
}
