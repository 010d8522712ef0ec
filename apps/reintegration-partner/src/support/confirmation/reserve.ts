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

/** What is left of a service for the wanted period, said with a refusal. */
export interface Left {
  readonly service: ServiceCode;
  readonly free: number;
}

/**
 * What is left of every wanted service where one of them has too little; null: there is enough. Which one it is, and by how much, would
 * tell how many travel (docs/concepts/support.md).
 */
export function tooLittle(capacities: ReadonlyMap<ServiceCode, CapacityOnRecord>, wanted: readonly WantedUnits[]): Left[] | null {
  const counted = wanted.map(({ code, units, from, until }) => {
    const capacity = capacities.get(code);
    return { code, units, free: capacity?.active === true ? leastFree(capacity.free, capacity.places, monthsOf(from, until)) : 0 };
  });
  return counted.some(({ free, units }) => free < units)
    ? counted.map(({ code, free }) => ({ service: code, free: Math.max(0, free) }))
    : null;
}

/** Takes units of which there are enough. The counters are moved in place, so that the next answer of the same batch sees what this one took. */
export function reserve(capacities: ReadonlyMap<ServiceCode, CapacityOnRecord>, wanted: readonly WantedUnits[]): Reserved[] {
  return wanted.map((each) => {
    const capacity = capacities.get(each.code);
    if (capacity === undefined) throw new Error(`${each.code} was not counted`);
    capacity.free = withHeld(capacity.free, capacity.places, monthsOf(each.from, each.until), each.units);
    return { ...each, serviceId: capacity.serviceId };
  });
}
