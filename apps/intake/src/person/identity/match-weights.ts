/**
 * The weights of identity matching (Fellegi–Sunter), in bits: log2 of how much likelier an observation is if two records describe the same
 * person rather than different people. They are estimates, tuned on generated people. `npm run bench:identity` measures the effect of a
 * change.
 */
export const MATCH_WEIGHTS = {
  /** The minimum total weight for each match strength. */
  thresholds: { strong: 19, weak: 14 },
  name: {
    /** The weight of a name part that both names have, by how common the part is. */
    shared: { particle: 0.5, veryCommon: 3.5, common: 6, rare: 10 },
    /** Added to the `shared` weight if the part is spelt differently. */
    spelling: { same: 0, variant: -0.5, sound: -2, typo: -3, shortTypo: -7 },
    /** A part that only one name has, while the other has nothing in its place. */
    omitted: -1.5,
    /** Each name has a part that the other lacks. Family names change by marriage. */
    differs: { given: -11, family: -9 },
    /**
     * The maximum weight of the shared parts when each name also has a part that the other lacks, because relatives share everything but
     * the given name.
     */
    mostAmongRelatives: 10,
    most: 24,
  },
  birthDate: {
    same: 12.5,
    /** The weight when both dates are 1 January, which offices record when the birthday is unknown. */
    sameFirstOfJanuary: 5,
    dayAndMonthSwapped: 7,
    oneDigitDiffers: 3,
    /** The weight when the years match and one date has no day or is 1 January. */
    sameYear: 3.5,
    otherBirthday: -1,
    otherYear: -6,
    /** No penalty, because different years are expected when an age is disputed. */
    disputedYear: 0,
  },
  /** How far apart the birth years of one person can be in an age dispute. */
  mostDisputedYears: 5,
  /** The minimum weight of a rare full name: one rare part and one other. */
  rareName: 13,
  /** The weights for document numbers. A different number counts for little, because victims often carry false passports. */
  number: { same: 25, differs: -1 },
} as const;
