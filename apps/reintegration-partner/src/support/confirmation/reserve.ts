import type { ServiceCode } from '@safeguard/contracts';
import { leastFree, monthsOf, withHeld } from '../../matching/free-days.js';
import type { FreeDays } from '../../matching/free-days.js';

/** A service of a partner with its counters, read under their row locks. */
export interface CapacityOnRecord {
  readonly serviceId: string;
  readonly code: ServiceCode;
  readonly active: boolean;
  readonly places: number;
  free: FreeDays;
}

export interface WantedUnits {
  readonly code: ServiceCode;
  readonly units: number;
  readonly from: string;
  readonly until: string;
}

export interface Reserved extends WantedUnits {
  readonly serviceId: string;
}

/** The remaining places of a service in the wanted period, as reported with a refusal. */
export interface RemainingPlaces {
  readonly service: ServiceCode;
  readonly free: number;
}

/**
 * Returns the remaining places of every wanted service if any has too few, otherwise null. Naming the service and the shortfall would
 * reveal how many people travel (docs/concepts/support.md).
 */
export function remainingIfInsufficient(
  capacities: ReadonlyMap<ServiceCode, CapacityOnRecord>,
  wanted: readonly WantedUnits[],
): RemainingPlaces[] | null {
  const counted = wanted.map(({ code, units, from, until }) => {
    const capacity = capacities.get(code);
    return { code, units, free: capacity?.active === true ? leastFree(capacity.free, capacity.places, monthsOf(from, until)) : 0 };
  });
  return counted.some(({ free, units }) => free < units)
    ? counted.map(({ code, free }) => ({ service: code, free: Math.max(0, free) }))
    : null;
}

/** Reserves units that are known to be free. Updates the counters in place, so that the next reply in the batch uses the updated counts. */
export function reserve(capacities: ReadonlyMap<ServiceCode, CapacityOnRecord>, wanted: readonly WantedUnits[]): Reserved[] {
  return wanted.map((each) => {
    const capacity = capacities.get(each.code);
    if (capacity === undefined) throw new Error(`${each.code} was not counted`);
    capacity.free = withHeld(capacity.free, capacity.places, monthsOf(each.from, each.until), each.units);
    return { ...each, serviceId: capacity.serviceId };
  });
}
