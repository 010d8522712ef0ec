/** Describes how a publisher's file is read. The descriptions are in apps/country-risk/sources, validated by source.schema.json. */
export interface SourceDescription {
  readonly source: string;
  readonly title: string;
  readonly publisher: TextOrColumn;
  readonly licence: TextOrColumn;
  /** Where the publisher offers the file. */
  readonly address: TextOrColumn;
  /** `given` means that the analyst names the edition. Otherwise it is read from the file. */
  readonly edition: 'given' | ReleaseSheet | { readonly column: string };
  readonly period: PeriodRule;
  /** `all` keeps every period of a file. By default only the newest of each place and indicator is kept. */
  readonly keep?: 'all';
  /** Cells that mean "not available". */
  readonly missing?: readonly string[];
  readonly rows?: { readonly atLeast?: number; readonly atMost?: number };
  /** Columns that together form a unique key. */
  readonly once?: readonly string[];
  readonly layouts: readonly Layout[];
  /** Also reads plain text that lists the countries under each trafficking tier (`tier-list.ts`). */
  readonly tierList?: boolean;
  /** Editions known to be published when this version was released. The readiness page names them beside an older edition. */
  readonly knownEditions?: readonly { readonly edition: string; readonly referenceEnd: string }[];
  readonly country: CountryRule;
  readonly region?: RegionRule;
  readonly values?: readonly ValueRule[];
  readonly flags?: readonly FlagRule[];
  /**
   * The indicator that records a check of this source, including for countries that it omits. A file with fewer than `leastCountries`
   * countries does not count as a check.
   */
  readonly looksUp?: {
    readonly indicator: string;
    readonly leastCountries: number;
    /** The column that names every country of an event, where other columns name only the first. */
    readonly allCountriesIn?: string;
  };
  readonly checks?: readonly CheckRule[];
  /**
   * Detects a frozen source, which keeps delivering files although its newest date or its values no longer vary
   * (docs/concepts/destinations.md).
   */
  readonly alive?: AliveRule;
  /** How the service fetches the source on a schedule. */
  readonly fetch?: FetchRule;
}

export interface AliveRule {
  readonly column: string;
  readonly withinDays: number;
  /** Replaces `withinDays` for a file with one row, because the page of an uneventful country changes far less often than the feed. */
  readonly singleWithinDays?: number;
  readonly values?: number;
}

/** Describes how to fetch a feed. Paths locate a value in a JSON response, with the same syntax as in a layout. */
export interface FetchRule {
  /** The feed's URL. A setting can replace it, but `query` is still added. */
  readonly url: string;
  readonly query?: Readonly<Record<string, string | readonly string[]>>;
  readonly everyMinutes: number;
  /** The query parameter that carries the operator's token or application name. */
  readonly tokenParameter?: string;
  /** Asks for the newest calendar year that ended at least `afterMonths` ago. */
  readonly year?: { readonly parameter: string; readonly afterMonths: number };
  /** `count` is the path of the number of pages (`by: page`, from 1) or of records (`by: offset`, from 0). */
  readonly paging?: { readonly by: 'page' | 'offset'; readonly parameter: string; readonly records: string; readonly count: string };
  /** Set if the URL returns an index of subpages. Every subpage is fetched, and its `keep` paths make one record. */
  readonly index?: { readonly names: string; readonly keep: readonly string[]; readonly pauseMs: number };
}

/** A constant, or a column of the file. */
export type TextOrColumn = string | { readonly column: string };

export interface ReleaseSheet {
  readonly sheet: string;
  readonly title: string;
  /** A pattern with groups for the day, the month in words, the year and the version. */
  readonly release: string;
}

/** Where to find the end of the reference period, from which age is counted. */
export type PeriodRule =
  | { readonly column: string; readonly as: 'year'; readonly ends?: string }
  | { readonly column: string; readonly as: 'day'; readonly text?: string }
  | { readonly columnName: 'year' }
  | { readonly release: true }
  /** The day on which, according to the analyst, the file was fetched or the list checked. */
  | { readonly given: true };

export type Format = 'csv' | 'xlsx' | 'json' | 'xml';
export interface Layout {
  readonly format: Format;
  readonly charset?: 'utf-8' | 'windows-1252';
  /** Sheet of a workbook. */
  readonly sheet?: string;
  /** Instead of `sheet`: the table continues over all of these sheets. Only their first `firstColumns` columns are read. */
  readonly sheets?: readonly string[];
  readonly firstColumns?: number;
  /** Column → pattern. A row that matches holds no data, such as a row of units. */
  readonly skipRows?: Readonly<Record<string, string>>;
  /** The files that a ZIP archive must contain. */
  readonly files?: readonly string[];
  /** Path to the records of a JSON or XML document; '' is the document. */
  readonly records?: string;
  readonly single?: boolean;
  /** The header consists of these columns in this order and no others. */
  readonly onlyThese?: boolean;
  /** An analyst's own table: CSV or a workbook, with everyday titles and spellings (`typed-values.ts`). */
  readonly typedByHand?: boolean;
  readonly columns: Readonly<Record<string, ColumnRule>>;
}

/**
 * Locates a column by header text, an HXL tag (`#…`), a path in a record, or a `/pattern/` of headers that captures the period. If several
 * are given, the first that exists is used.
 */
export type ColumnRule =
  | string
  | readonly string[]
  | { readonly from: string | readonly string[]; readonly extract?: string; readonly lower?: boolean; readonly optional?: boolean };

export type Scheme = 'alpha2' | 'alpha3' | 'name' | 'gleditsch-ward';
export interface CountryRule {
  /** The first non-empty column determines the country. */
  readonly from: readonly { readonly column: string; readonly scheme: Scheme; readonly extract?: string; readonly upper?: boolean }[];
  readonly codes?: CodeTable;
  readonly names?: CodeTable;
  /** Patterns for aggregates and other entries that are not destinations. */
  readonly leaveOut?: readonly string[];
  /** Rows that name no country are left out, and counted. */
  readonly leaveOutEmpty?: boolean;
  /** Accepts the file despite an unknown name. The next column of `from` is also read, and the event is shown to the analyst. */
  readonly reportUnknown?: boolean;
  /** The separator in a cell that names several countries. */
  readonly many?: string;
}
/** Null marks a part of a country, which is skipped. */
export type CodeTable = Readonly<Record<string, string | readonly string[] | null>>;

/** Locates events in regions. A region's figure comes only from counting events, never from an entered value. */
export interface RegionRule {
  readonly column: string;
  /** Selects the rows that are located precisely enough. */
  readonly where?: Readonly<Record<string, readonly string[]>>;
  /** Suffixes that the source adds to a region's ISO 3166-2 name. */
  readonly drop?: readonly string[];
  readonly names?: Readonly<Record<string, string>>;
}

export interface ValueRule {
  readonly indicator: TextOrColumn;
  readonly column?: string;
  /** Columns that are summed in each row. */
  readonly columns?: readonly string[];
  /** Added to `columns` where the file has them. */
  readonly plus?: readonly string[];
  /** In a layout without `column`: the column of estimates from which a percentile rank is derived, and their range. */
  readonly rankOf?: { readonly column: string; readonly range: readonly [number, number] };
  readonly where?: Readonly<Record<string, string>>;
  /** The direction and unit are repeated here and compared with the rulebook, because a reversed scale would invert every level. */
  readonly direction?: 'higher-is-worse' | 'higher-is-better';
  readonly unit?: string;
  readonly classes?: Readonly<Record<string, string | number>>;
  /** The class of an empty list. */
  readonly whenEmpty?: string;
  readonly times?: number;
  /** How to combine several rows for one place and period. If unset, a second row is rejected. */
  readonly combine?: 'sum' | 'worst';
  readonly per?: { readonly indicator: string; readonly times: number };
  /** Also calculates the value for each region of the country. */
  readonly regions?: boolean;
  /** Counts the groups of treaty files in which the country is not a party to any treaty. */
  readonly missingOf?: readonly (readonly string[])[];
  /** The name of each group in `missingOf`, in the same order. */
  readonly treaties?: readonly string[];
  readonly party?: string;
}

/** `over` means that the event happened and is past. `ended` means that it does not apply, and may never have. */
export type FlagOutcome = 'yes' | 'unknown' | 'over' | 'ended';
export interface FlagRule {
  readonly flag: 'crisisEvent' | 'nonReturnAdvisory' | 'returnsSuspended';
  /** The least certain outcome of these columns applies. */
  readonly values: readonly { readonly column: string; readonly classes: Readonly<Record<string, FlagOutcome>> }[];
  /** The columns that identify an event for the publisher. A later report with the same key replaces the earlier one. */
  readonly key: readonly string[];
  readonly text: readonly string[];
  readonly days: readonly ({ readonly column: string; readonly as: readonly DayForm[] } | { readonly given: true })[];
}
export type DayForm = 'day' | 'month' | 'month-name' | 'http-date';

export type CheckRule =
  | {
      readonly kind: 'same-as';
      readonly column: string;
      readonly sheet: string;
      /** The letter of the column with the country code in that sheet. */
      readonly key: string;
      readonly header: string;
      readonly tolerance: number;
    }
  | { readonly kind: 'within'; readonly columns: readonly string[]; readonly range: readonly [number, number] }
  | { readonly kind: 'geometric-mean'; readonly column: string; readonly of: readonly string[]; readonly tolerance: number }
  | { readonly kind: 'ordered-classes'; readonly column: string; readonly by: string; readonly order: readonly string[] }
  | { readonly kind: 'between'; readonly column: string; readonly lower: string; readonly upper: string }
  | { readonly kind: 'one-of'; readonly column: string; readonly values: readonly string[] }
  | { readonly kind: 'no-region'; readonly column: string };
