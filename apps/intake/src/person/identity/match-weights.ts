/**
 * The weights of identity matching (Fellegi–Sunter), in bits: log2 of how much likelier an observation is for one person than for two.
 * They are estimates, adjusted on generated people. `npm run bench:identity` measures a change.
 */
export const MATCH_WEIGHTS = {
  /** The least total for each strength. */
  thresholds: { strong: 19, weak: 14 },
  name: {
    /** A part that both names have, by how common it is. */
    shared: { particle: 0.5, veryCommon: 3.5, common: 6, rare: 10 },
    /** Added to that weight where the part is not spelt the same. */
    spelling: { same: 0, variant: -0.5, sound: -2, typo: -3, shortTypo: -7 },
    /** A part that only one name has, while the other has nothing in its place. */
    omitted: -1.5,
    /** Each name has a part that the other lacks. Family names change by marriage. */
    differs: { given: -11, family: -9 },
    /** Relatives share all but the given name, so the other parts then count for no more than this. */
    mostAmongRelatives: 10,
    most: 24,
  },
  birthDate: {
    same: 12.5,
    /** Offices record 1 January when the birthday is unknown. */
    sameFirstOfJanuary: 5,
    dayAndMonthSwapped: 7,
    oneDigitDiffers: 3,
    /** One date has no day, or is 1 January. */
    sameYear: 3.5,
    otherBirthday: -1,
    otherYear: -6,
    /** Different years are expected when an age is disputed. */
    disputedYear: 0,
  },
  /** How far apart the birth years of one person can be in an age dispute. */
  mostDisputedYears: 5,
  /** The least weight of a rare full name: one rare part and one other. */
  rareName: 13,
  /** Victims often carry false passports, so another number says little. */
  number: { same: 25, differs: -1 },
} as const;
