import type { Facts } from '@safeguard/contracts';

interface Stated {
  readonly facts: Facts;
  readonly destinationCountry?: string | null;
  readonly destinationRegion?: string | null;
}

const known = (fact: unknown): string | null => (typeof fact === 'string' && fact !== 'unknown' ? fact : null);

/** Reads the destination from the facts. The request's `destinationCountry` and `destinationRegion` fields override them. */
export function whatIfDestination({ facts, destinationCountry, destinationRegion }: Stated): {
  country: string | null;
  region: string | null;
} {
  const regionOfFacts = known(facts.destinationRegion);
  const isOverridden = destinationCountry != null && regionOfFacts?.startsWith(`${destinationCountry}-`) !== true;
  return {
    country: destinationCountry ?? known(facts.destinationCountry),
    region: destinationRegion ?? (isOverridden ? null : regionOfFacts),
  };
}
