import type { OpenSafeguardStatus } from '@safeguard/contracts';
import { holds } from '@safeguard/rules';
import type { Mode } from '@safeguard/rules';
import type { CompiledSafeguard } from '../rulebook/compile-rulebook.js';
import type { CaseReading } from './case-reading.js';

/** The readings of one case, each created on first use. */
export type Readings = (mode: Mode, servicesAvailable: boolean) => CaseReading;

/** Computes why a safeguard is open (docs/concepts/risk-review.md#safeguards). Users never enter this status. */
export function safeguardStatusOf(safeguard: CompiledSafeguard, readings: Readings, servicesAvailable: boolean): OpenSafeguardStatus {
  const isOpen = (mode: Mode): boolean => {
    const reading = readings(mode, servicesAvailable);
    return holds(safeguard.applies, reading) && !holds(safeguard.met, reading);
  };
  if (!isOpen('optimistic')) return 'unanswered';
  return isOpen('pending') ? 'adverse' : 'pending';
}
