import type { CodedPerson, EvidenceRecord, Facts, FactsOnRecord } from '@safeguard/contracts';

/** All inputs of a review except the profile and rulebook. They are stored canonically, so that the review replays. */
export interface ReviewCase {
  readonly facts: Facts;
  readonly evidence: readonly EvidenceRecord[];
  /** Null if unknown, which leaves reintegration support (SG-34) and safe travel (SG-35) unanswered (F-DT-04). */
  readonly travelWindow: { readonly earliest: string; readonly latest: string } | null;
  readonly persons: readonly CodedPerson[];
  /** The ISO 3166-1 code of the State whose authority plans the return, which selects the overlay. Absent if unknown. */
  readonly state?: string;
  /** True if the State was set or corrected after these facts were received. An approval may then predate the overlay. */
  readonly isStateSetLater?: true;
}

/** A return's destination and transit countries. */
export interface Route {
  readonly country: string | null;
  readonly region: string | null;
  readonly transit: readonly string[];
}

export function routeOf({ transitCountries }: Facts, country: string | null, region: string | null): Route {
  const passed = Array.isArray(transitCountries) ? transitCountries : [];
  // Excludes the destination from the transit countries even if it is listed there, because events at the destination count by region.
  return { country, region, transit: [...new Set(passed)].filter((one) => one !== country).sort() };
}

export function reviewCaseOf(message: FactsOnRecord, state?: string): ReviewCase {
  const { facts, evidence, travelWindow, persons, destinationRegion } = message;
  const region = destinationRegion == null || facts.destinationRegion !== undefined ? {} : { destinationRegion };
  return {
    facts: { ...facts, ...region },
    evidence,
    travelWindow: travelWindow ?? null,
    persons,
    ...(state === undefined ? {} : { state }),
  };
}

/** Returns a stored input with the State that a review applies. With null, the input keeps the State under which it was received. */
export function withState(input: string, state: string | null): string {
  if (state === null || input.endsWith(`"state":"${state}"}`)) return input;
  return JSON.stringify({ ...(JSON.parse(input) as ReviewCase), state, isStateSetLater: true });
}

/** Serialises a case canonically. Facts are sorted by name. Records and persons keep their order, with their fields in a fixed order. */
export function canonicalCase({ facts, evidence, travelWindow, persons, state }: ReviewCase): string {
  const known = facts as Record<string, unknown>;
  const sorted: Record<string, unknown> = {};
  for (const name of Object.keys(known).sort()) sorted[name] = known[name];
  return JSON.stringify({
    facts: sorted,
    evidence: evidence.map(({ kind, outcome, basis, issuerRole, validFrom, validUntil, safeguards, persons: concerned, writtenAt }) => ({
      kind,
      outcome,
      basis,
      issuerRole,
      validFrom,
      validUntil,
      safeguards,
      persons: concerned,
      writtenAt,
    })),
    travelWindow: travelWindow === null ? null : { earliest: travelWindow.earliest, latest: travelWindow.latest },
    persons: persons.map(
      ({
        personRef,
        role,
        relation,
        ageBand,
        gender,
        destinationAdmission,
        travelFitness,
        bestInterestsOutcome,
        childHeard,
        countsAsChild,
      }) => ({
        personRef,
        role,
        relation,
        ageBand,
        gender,
        destinationAdmission,
        travelFitness,
        bestInterestsOutcome,
        childHeard,
        countsAsChild,
      }),
    ),
    state,
  });
}
