import { isRegionCode, regionMismatchReason } from '@safeguard/contracts';
import { iso31662 } from 'iso-3166';
import type { RegionNames } from './places.js';

/** Returns the ISO names of the first-level regions that the vocabulary knows and that can be a return's destination. */
export function regionNames(): RegionNames {
  const byCountry = new Map<string, { code: string; name: string }[]>();
  for (const { code, name, parent } of iso31662) {
    if (parent.includes('-') || !isRegionCode(code) || regionMismatchReason(parent, code) !== null) continue;
    byCountry.set(parent, [...(byCountry.get(parent) ?? []), { code, name }]);
  }
  return byCountry;
}
