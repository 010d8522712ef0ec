import type { DestinationLevel, IndividualLevel, OverallLevel, SafeguardEffect } from '@safeguard/contracts';
import type { Gate } from '@safeguard/rules';

/** What a rulebook says, as data: the shape that rulebook.schema.json checks and the digest covers (docs/development/rulebook.md). */
export interface RulebookContent {
  readonly reading: ReadingRules;
  readonly levels: LevelTables;
  readonly destination: DestinationRules;
  readonly factors: readonly FactorRule[];
  readonly safeguards: readonly SafeguardRule[];
  readonly bibliography: Bibliography;
  /** What States add for returns by their authorities, by ISO 3166-1 code; absent where none does. */
  readonly overlays?: Readonly<Record<string, OverlayRules>>;
}
export type Bibliography = Readonly<Record<string, Instrument>>;
export interface Instrument {
  readonly title: string;
  readonly verify?: boolean;
  /** First and last day of application, `YYYY-MM-DD`. */
  readonly from?: string;
  readonly until?: string;
}
/** `from` and `verify` replace those of the instrument, for this article. */
export interface Citation extends Pick<Instrument, 'from' | 'verify'> {
  readonly instrument: string;
  readonly article?: string;
}

/** Further safeguards, and core ones made stricter. There is no word for making one milder. */
export interface OverlayRules {
  readonly title: string;
  readonly adds?: readonly SafeguardRule[];
  readonly strengthens?: readonly StrengthenedRule[];
  readonly validDays?: Readonly<Record<string, number>>;
  readonly bibliography: Bibliography;
}
export interface StrengthenedRule {
  readonly code: string;
  readonly reason: string;
  readonly effect?: SafeguardEffect;
  readonly lift?: SafeguardRule['lift'];
  readonly alsoApplies?: string | boolean;
  readonly alsoMet?: string | boolean;
  readonly sources: SafeguardRule['sources'];
}

export interface ReadingRules {
  readonly definitions: Readonly<Record<string, string>>;
  readonly gates: Readonly<Record<string, Gate>>;
  readonly evidence: {
    readonly validDays: Readonly<Record<string, number>>;
    readonly boundToWindow: readonly string[];
    readonly namesSafeguards: readonly string[];
    readonly forEveryPerson: readonly string[];
    readonly forEveryChild: readonly string[];
    /** Absent in rulebooks that did not ask whose word it is. */
    readonly givenByGuardian?: readonly string[];
    /** Absent in rulebooks that read what was found against a companion for herself alone. */
    readonly againstAnybody?: boolean;
    /** Absent in rulebooks that let an adverse finding wait for the day on it. */
    readonly againstAtOnce?: boolean;
    /** Absent in rulebooks in which a word, a region note or a shorter list of children answered an adverse finding. */
    readonly answeredByPaperOnly?: boolean;
    /** Kind of finding by kind. Absent in rulebooks that let a plan from before a lack of capacity provide for it. */
    readonly saysNothingOfLaterFinding?: Readonly<Record<string, string>>;
    readonly fallsWithCrisis: readonly string[];
    /** Absent in rulebooks that let a note from before a crisis speak of it. */
    readonly saysNothingOfLaterCrisis?: readonly string[];
    /** Safeguards by kind. Absent in rulebooks that let counselling from before an advisory cover it. */
    readonly saysNothingOfLaterAdvisory?: Readonly<Record<string, readonly string[]>>;
    /** Safeguards by kind. Absent in rulebooks that let a senior note outlive a dimension that became worse. */
    readonly saysNothingOfLaterWorsening?: Readonly<Record<string, readonly string[]>>;
    /** Absent in rulebooks that let every note of the day of a worsening answer it. */
    readonly worseningByMoment?: boolean;
    /** Absent in rulebooks that let every note of the day of an advisory answer it. */
    readonly advisoryByMoment?: boolean;
    /** Absent in rulebooks that let an assessment with tomorrow's date outlive a crisis of today. */
    readonly overtakenAsFiled?: boolean;
  };
  readonly review: {
    readonly validDays: number;
    /** Absent in rulebooks by which only a child that returns itself made a return one of a child. */
    readonly childrenAlong?: boolean;
    /** Absent in rulebooks whose reviews did not say of a safeguard that a region note speaks against it. */
    readonly notesAgainstLifts?: boolean;
  };
}

export interface SafeguardRule {
  readonly code: string;
  readonly group: string;
  readonly groupTitle: string;
  readonly title: string;
  readonly question: string;
  readonly explanation: string;
  readonly remedy: string;
  readonly effect: SafeguardEffect;
  readonly lift: 'none' | 'L1' | 'senior-note';
  readonly applies: string | boolean;
  readonly met: string | boolean;
  readonly sources: readonly Citation[];
}

export type Weight = 'grave' | 'major' | 'minor';
export interface FactorRule {
  readonly code: string;
  readonly title: string;
  readonly weight: Weight;
  readonly condition: string;
}

export interface Counts {
  readonly graves: number;
  readonly majors: number;
  readonly minors: number;
}
/** First match wins; the last one says `otherwise`. */
export type FirstMatch<L extends string, C> = readonly (
  | { readonly level: L; readonly anyOf: readonly C[] }
  | { readonly level: L; readonly otherwise: true }
)[];

export interface LevelTables {
  readonly unknownCountsAs: Readonly<Record<Weight, Weight | 'none'>>;
  readonly individual: FirstMatch<IndividualLevel, Partial<Counts>>;
  readonly overall: Readonly<Record<IndividualLevel, Readonly<Record<DestinationLevel, OverallLevel>>>>;
  readonly demands: Readonly<Record<OverallLevel, { readonly decision: string; readonly adds: string }>>;
}

export type KnownLevel = Exclude<DestinationLevel, 'unknown'>;
export interface IndicatorRule {
  readonly code: string;
  readonly title: string;
  readonly publisher: string;
  readonly unit: string;
  readonly direction: 'higher-is-worse' | 'higher-is-better';
  /** Numbers outside it are no values of this indicator. */
  readonly range?: readonly [number, number];
  readonly cutoffs?: Readonly<Partial<Record<KnownLevel, number>>>;
  /** higher-is-better: the level below the last cut-off. */
  readonly below?: KnownLevel;
  readonly classes?: Readonly<Record<string, KnownLevel>>;
  readonly confirm?: { readonly level: KnownLevel; readonly indicator: string; readonly atLeast: number; readonly otherwise: KnownLevel };
  /** Shown beside the others, changes no level. */
  readonly shownOnly?: boolean;
  /** A region's own fresh figure decides the dimension there, whatever the values of its country (docs/concepts/destinations.md). */
  readonly decidesRegion?: boolean;
  /** Absent in rulebooks in which a region's figure, or the one that confirms, made a figure of a later period milder. */
  readonly outranksOlder?: boolean;
  /** Absent in rulebooks in which they did so to a corrected figure of their own period. */
  readonly correctionsCount?: boolean;
  readonly staleAfterMonths: number;
}
export interface DimensionRule {
  readonly code: string;
  readonly title: string;
  /** P protection, C condition. */
  readonly kind: 'P' | 'C';
  readonly indicators: readonly IndicatorRule[];
}
export interface DimensionCount {
  readonly of: 'P' | 'C' | 'all' | readonly string[];
  readonly levels: readonly DestinationLevel[];
  readonly atLeast: number;
}
interface FlagRule {
  readonly code: string;
  readonly title: string;
  readonly source: string;
  /** Another flag: while that one is unknown, so is this one, whatever is said of it. Absent in rulebooks that did not ask. */
  readonly unknownWhileMaybe?: string;
  /** Indicators that show that somebody looked: all of them have to be current. Absent in rulebooks that took any current indicator for that. */
  readonly watchedBy?: readonly string[];
  /** Age after which an entered no counts as silence. Absent in rulebooks in which it held until it was ended. */
  readonly noLastsMonths?: number;
}
export interface DestinationRules {
  readonly dimensions: readonly DimensionRule[];
  readonly unknownDimensionCountsAs: KnownLevel;
  readonly level: FirstMatch<DestinationLevel, DimensionCount>;
  readonly flags: readonly FlagRule[];
  /** Absent in rulebooks that let a region note speak of a later advisory, and one on the country answer one against a region. */
  readonly notesSpeakNarrowly?: boolean;
  /** Absent in rulebooks that let "not affected" answer a crisis in a smaller place, and those that nobody looks for. */
  readonly sparesNarrowly?: boolean;
  /** Absent in rulebooks that let a lowering outlast worse figures or an answered warning, and "not affected" a doubt of it. */
  readonly reassuresNarrowly?: boolean;
  /** Absent in rulebooks that let an assessment outlive a crisis that began before it and reached the place after it. */
  readonly overtakesOnReaching?: boolean;
  /** Absent in rulebooks that let an event, or what raises a region, wait for its first day. */
  readonly againstAheadDays?: number;
  /** Absent in rulebooks that ignored a stale figure. */
  readonly staleIsFloor?: boolean;
}
