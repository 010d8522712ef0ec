import { isRegionCode, whyNoRegionOf } from '@safeguard/contracts';
import { iso31662 } from 'iso-3166';
import type { RegionNames } from './places.js';

/** First-level regions with their ISO names, of those whose codes the vocabulary knows and a return can lead to. */
export function regionNames(): RegionNames {
  const byCountry = new Map<string, { code: string; name: string }[]>();
  for (const { code, name, parent } of iso31662) {
    if (parent.includes('-') || !isRegionCode(code) || whyNoRegionOf(parent, code) !== null) continue;
    byCountry.set(parent, [...(byCountry.get(parent) ?? []), { code, name }]);
  }
  return byCountry;
}
