import type { ReadIndicator } from './dimension-level.js';
import type { DestinationReading } from './profile.js';

/** The checks that an analyst makes for each destination. Each has an indicator that records it and a flag that a finding sets. */
export const CHECKS = {
  conflict: { indicator: 'conflicts-looked-up', flag: 'crisisEvent' },
  disasters: { indicator: 'disasters-looked-up', flag: 'crisisEvent' },
  unhcrPosition: { indicator: 'advisories-looked-up', flag: 'nonReturnAdvisory' },
  suspensionOrders: { indicator: 'suspensions-looked-up', flag: 'returnsSuspended' },
  treaties: { indicator: 'missing-treaties', flag: null },
} as const;
export type Check = keyof typeof CHECKS;
export const CHECK_NAMES = Object.keys(CHECKS) as Check[];

/** Flags that an analyst can verify. */
export const VERIFIED_FLAGS = ['crisisEvent', 'regionAffected', 'nonReturnAdvisory', 'returnsSuspended'] as const;
export type VerifiedFlag = (typeof VERIFIED_FLAGS)[number];

/** The dimension that the treaty check fills. */
const TREATY_DIMENSION = 'D4';

/** The country-wide value that records a check, current or not. */
export function recordOf({ read }: DestinationReading, check: Check): ReadIndicator | undefined {
  return read
    .flatMap(({ indicators }) => indicators)
    .find(({ value }) => value.indicator === CHECKS[check].indicator && value.region === null);
}

/** Dimensions that depend on a publisher's figures and not on a check. */
export const publishedDimensions = ({ read }: DestinationReading): DestinationReading['read'] =>
  read.filter(({ code }) => code !== TREATY_DIMENSION);

/** What reviews of a destination need from an analyst. */
export interface AwaitedFromAnalyst {
  /** Checks that are missing or expired and leave a flag or dimension unknown. */
  readonly checks: readonly Check[];
  /** Dimensions without a current figure. */
  readonly dimensions: readonly string[];
  /** Flags with unverified reports. Includes `regionAffected` if it is not yet known whether a confirmed crisis reaches the region. */
  readonly reports: readonly VerifiedFlag[];
}

export function awaitedFromAnalyst(reading: DestinationReading): AwaitedFromAnalyst {
  const { flags, dimensions } = reading;
  const isUnknown = (flag: VerifiedFlag): boolean => flags[flag] === 'unknown';
  const isReachUnknown = flags['crisisEvent'] === 'yes' && isUnknown('regionAffected');
  const checks = CHECK_NAMES.filter((check) => {
    const { flag } = CHECKS[check];
    if (flag === null) return dimensions[TREATY_DIMENSION] === 'unknown';
    // An unknown crisis reach also needs this check, because a region counts as unaffected only while the checks for other crises are
    // current.
    return recordOf(reading, check)?.fresh !== true && (isUnknown(flag) || (flag === 'crisisEvent' && isReachUnknown));
  });
  return {
    checks,
    dimensions: publishedDimensions(reading).flatMap(({ code, level }) => (level === 'unknown' ? [code] : [])),
    reports: VERIFIED_FLAGS.filter((flag) =>
      flag === 'regionAffected' ? isReachUnknown : isUnknown(flag) && !checks.some((check) => CHECKS[check].flag === flag),
    ),
  };
}
