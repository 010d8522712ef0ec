import type { Standing } from '@safeguard/contracts';
import { holds } from '@safeguard/rules';
import type { Mode } from '@safeguard/rules';
import type { CompiledSafeguard } from '../rulebook/compile-rulebook.js';
import type { CaseReading } from './case-reading.js';

/** Readings of one case, made when first asked for. */
export type Readings = (mode: Mode, servicesThere: boolean) => CaseReading;

/** Why an open safeguard stands (docs/concepts/risk-review.md#safeguards): computed, never typed in. */
export function standingOf(safeguard: CompiledSafeguard, readings: Readings, servicesThere: boolean): Standing {
  const stands = (mode: Mode): boolean => {
    const reading = readings(mode, servicesThere);
    return holds(safeguard.applies, reading) && !holds(safeguard.met, reading);
  };
  if (!stands('optimistic')) return 'unanswered';
  return stands('pending') ? 'adverse' : 'pending';
}
