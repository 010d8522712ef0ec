import { addDays, regionContains } from '@safeguard/contracts';
import type { DestinationLevel, EvidenceRecord, Tri } from '@safeguard/contracts';
import type { DestinationRules } from '../rulebook/rulebook-content.js';
import { indicatorsOf } from './added-indicator.js';
import { destinationLevel } from './destination-level.js';
import type { Dimensions } from './destination-level.js';
import type { IndicatorValue, ReadDimension, ReadIndicator } from './dimension-level.js';
import { readRegion } from './region-override.js';
import type { RegionOverride } from './region-override.js';
import { staleOn } from './staleness.js';

/** Longer than a note or an assessment can be valid: older notes and past crises bear on no review. */
export const KEPT_DAYS = 200;

/** A flag as it was entered: dated, sourced, ended by an act or on its last day. */
export interface FlagEntry {
  readonly flag: string;
  /** ISO 3166-2; null = the whole country. */
  readonly region: string | null;
  readonly value: Tri;
  readonly source: string;
  readonly from: string;
  /** Last day; null = until ended by an act. */
  readonly until: string | null;
  /** ISO 8601, UTC; older versions of a profile do not say. */
  readonly recordedAt?: string;
}

/** Everything a version of a profile is made of. Immutable: a change makes a new version. */
export interface ProfileSnapshot {
  readonly country: string | null;
  /** One count for a country and its regions. */
  readonly version: number;
  readonly indicators: readonly IndicatorValue[];
  readonly flags: readonly FlagEntry[];
  /** Region notes of analysts (EV-06). */
  readonly notes: readonly RegionNote[];
  /** Judgements of analysts on a region that count; absent where there is none. */
  readonly overrides?: readonly RegionOverride[];
  /** Moment (in older versions the day) at which a dimension last became worse (null = never), by region, `ELSEWHERE` and `ANYWHERE`; absent where none did. */
  readonly worsened?: Readonly<Record<string, string | null>>;
  /** Up to this day, on which the version was made, `worsened` tells all; older versions do not say. */
  readonly madeOn?: string;
}
/** Stands for every region of which nothing is said by itself: no region contains it. */
export const ELSEWHERE = 'elsewhere';
/** The country as it is read while the region is unknown. */
export const ANYWHERE = 'anywhere';

export interface RegionNote {
  readonly region: string | null;
  readonly record: EvidenceRecord;
}

/** Who is cleared today arrives days later: bad news counts ahead of its first day, good news waits for it. */
const aheadOf = (day: string, { againstAheadDays = 0 }: DestinationRules): string => addDays(day, -againstAheadDays);
const countsFrom = ({ value, from }: FlagEntry, rules: DestinationRules): string => (value === 'no' ? from : aheadOf(from, rules));

/**
 * The day on which the latest crisis anywhere in a country began, or is about to: who passes it may meet it (EV-01,
 * docs/concepts/evidence.md).
 */
export function crisisOnTheWay({ flags }: ProfileSnapshot, rules: DestinationRules, today: string): string | null {
  const begun = flags.filter((one) => one.flag === 'crisisEvent' && one.value === 'yes' && countsFrom(one, rules) <= today);
  return latest(begun.map(({ from }) => from));
}

/** A destination as those find it who pass a crisis on their way: it overtakes an assessment as one at the destination does. */
export function reachedPast(destination: DestinationReading, routeCrisis: string | null): DestinationReading {
  const crisisSince = latest([destination.crisisSince, routeCrisis]);
  return crisisSince === destination.crisisSince ? destination : { ...destination, crisisSince };
}

/** A profile read on a day: what conditions see of the destination. */
export interface DestinationReading {
  readonly level: DestinationLevel;
  readonly dimensions: Dimensions;
  /** Every value behind the levels, with its age. */
  readonly read: readonly ReadDimension[];
  readonly flags: Readonly<Record<string, Tri>>;
  readonly notes: readonly EvidenceRecord[];
  /** Notes against the country (null) or a region that the place is in, or may be, which no later one on just that has answered; absent where there is none. */
  readonly warnings?: readonly { readonly region: string | null; readonly dated: string }[];
  /** Day on which the latest non-return advisory in force there, or maybe in force, began or became known; absent where there is none. */
  readonly advisorySince?: string;
  /** Moment at which the last of those advisories was entered, ISO 8601 in UTC; older versions of a profile do not say. */
  readonly advisoryAt?: string;
  /** Latest day on which a dimension became worse there, by a change or by the passing of time; absent where none did. */
  readonly worseSince?: string;
  /** The moment of that, ISO 8601 in UTC; where only the day was kept, its end. */
  readonly worseAt?: string;
  /** First day on which this reading would differ by the passing of time alone; null = none known. */
  readonly changesOn: string | null;
  /** Latest day on which a crisis reached region or route, which may be to come: assessments dated before it fall (EV-01). */
  readonly crisisSince: string | null;
  /** Day on which the latest crisis or advisory in force there, or maybe in force, began: what was noted before it says nothing of it (EV-06). */
  readonly crisisNow: string | null;
}

/** Kind of the region notes that a destination adds to the file. */
export const NOTED_KIND = 'EV-06';

/** Flag that follows from the notes. */
const WARNED = 'placeWarned';
const readsWarnings = ({ flags }: DestinationRules): boolean => flags.some(({ code }) => code === WARNED);

const CAUTION: readonly Tri[] = ['no', 'unknown', 'yes'];
const isInForce = (entry: FlagEntry, rules: DestinationRules, today: string): boolean =>
  timingOn(today, countsFrom(entry, rules), entry.until) === 'current';
const latest = (days: readonly (string | null)[]): string | null =>
  days
    .filter((day) => day !== null)
    .sort()
    .at(-1) ?? null;
const turnsOf = ({ from, until }: Pick<FlagEntry, 'from' | 'until'>): string[] => (until === null ? [from] : [from, addDays(until, 1)]);

/** Who enters a no has looked on that day, at the latest when entering it, and not since: it ages as a look does. */
export function aged(entry: FlagEntry, rules: DestinationRules): FlagEntry {
  const months = rules.flags.find(({ code }) => code === entry.flag)?.noLastsMonths;
  if (entry.value !== 'no' || months === undefined) return entry;
  const entered = entry.recordedAt?.slice(0, 10) ?? entry.from;
  const last = addDays(staleOn(entered < entry.from ? entered : entry.from, months), -1);
  return entry.until !== null && entry.until < last ? entry : { ...entry, until: last };
}

export type Timing = 'past' | 'current' | 'ahead';

function timingOn(today: string, first: string, last: string | null): Timing {
  if (today < first) return 'ahead';
  return last === null || today <= last ? 'current' : 'past';
}

export function timingOfOverride(
  { effect, from, until }: Pick<RegionOverride, 'effect' | 'from' | 'until'>,
  rules: DestinationRules,
  today: string,
): Timing {
  return timingOn(today, effect === 'raise' ? aheadOf(from, rules) : from, until);
}

/** How an entry's days lie to today, as reviews read them; `until` is the last on which it counts. */
export function timingOf(
  entered: FlagEntry,
  rules: DestinationRules,
  today: string,
): Pick<FlagEntry, 'from' | 'until'> & { readonly timing: Timing } {
  const entry = aged(entered, rules);
  const { from, until } = entry;
  return { timing: timingOn(today, countsFrom(entry, rules), until), from, until };
}

/** Of several entries the worst counts. */
function readFlag(entries: readonly FlagEntry[], silent: Tri): Tri {
  return entries.length === 0 ? silent : (CAUTION[Math.max(...entries.map(({ value }) => CAUTION.indexOf(value)))] ?? 'unknown');
}

/**
 * What concerns a region: what is said of it, of what it lies in and of the whole country. Where nobody can say whether the place lies
 * there, because the region is unknown or only a coarser one is named, everything worrying.
 */
function concerns(said: { readonly region: string | null; readonly isWorrying: boolean }, region: string | null): boolean {
  if (said.region === null) return true;
  const contains = region === null ? 'unknown' : regionContains(said.region, region);
  return contains === 'yes' || (contains === 'unknown' && said.isWorrying);
}

/**
 * Flags as they hold together: nobody can say what an event touches while it is not sure that there is one (docs/concepts/destinations.md).
 */
export function flagsTogether(flags: Readonly<Record<string, Tri>>, rules: DestinationRules): Record<string, Tri> {
  const isMaybe = (code: string | undefined): boolean => code !== undefined && (flags[code] ?? 'unknown') === 'unknown';
  const doubtful = rules.flags.filter(({ unknownWhileMaybe }) => isMaybe(unknownWhileMaybe));
  return { ...flags, ...Object.fromEntries(doubtful.map(({ code }) => [code, 'unknown' as const])) };
}

/**
 * Without an entry a flag is `no` where somebody looked into what feeds it and that look is current, else `unknown` (ADR 0010).
 */
function readFlags(entries: readonly FlagEntry[], rules: DestinationRules, indicators: readonly ReadIndicator[]): Record<string, Tri> {
  const current = indicators.filter(({ fresh }) => fresh).map(({ value }) => value);
  // Who looked into one region has not looked into the country.
  const isWatched = ({ watchedBy }: DestinationRules['flags'][number]): boolean =>
    watchedBy === undefined
      ? current.length > 0
      : watchedBy.every((look) => current.some((one) => one.region === null && one.indicator === look));
  const of = (code: string): FlagEntry[] => entries.filter(({ flag }) => flag === code);
  const flags = Object.fromEntries(rules.flags.map((rule) => [rule.code, readFlag(of(rule.code), isWatched(rule) ? 'no' : 'unknown')]));
  // See docs/concepts/destinations.md: while nobody said whether an event touches the region, that is unknown; without an event it does
  // not.
  const crises = of('crisisEvent').filter(({ value }) => value !== 'no');
  // A crisis on record does not show that there is no other: a feed of floods knows no wars.
  const isLookedAt = of('crisisEvent').length > crises.length || rules.flags.some((rule) => rule.code === 'crisisEvent' && isWatched(rule));
  const spares = (one: FlagEntry): boolean =>
    (isLookedAt || rules.sparesNarrowly !== true) && crises.every((crisis) => speaksOf(one, crisis, rules));
  const answers = of('regionAffected').filter((one) => one.value !== 'no' || spares(one));
  flags['regionAffected'] = flags['crisisEvent'] === 'no' ? 'no' : readFlag(answers, 'unknown');
  return flagsTogether(flags, rules);
}

/**
 * Who spared a region before a crisis began, or before anybody had entered it, did not speak of it. Feeds report days late. Nor
 * did who spared the country, or a wider region, of a crisis that was entered for a place in it.
 */
function speaksOf(spared: FlagEntry, crisis: FlagEntry, rules: DestinationRules): boolean {
  const isWider = crisis.region !== null && (spared.region === null || regionContains(crisis.region, spared.region) !== 'yes');
  if (isWider && rules.sparesNarrowly === true) return false;
  return crisis.from <= spared.from && (crisis.recordedAt ?? '') <= (spared.recordedAt ?? '');
}

/** That a place was spared does not become true again when what has hit it since is over: somebody has to look anew. */
function isHitSince(spared: FlagEntry, said: readonly FlagEntry[], today: string): boolean {
  if (spared.flag !== 'regionAffected' || spared.value !== 'no') return false;
  const hits = said.filter(({ flag, value, from }) => flag === spared.flag && value === 'yes' && from <= today);
  // News of a hit may come days late.
  const wasUnheard = ({ until, recordedAt }: FlagEntry): boolean =>
    (spared.recordedAt ?? '') < (recordedAt ?? '') && spared.from <= (until ?? today);
  return hits.some((hit) => spared.from <= hit.from || wasUnheard(hit));
}

/** Since when the latest crisis and the latest advisory are in force, sure or not. An advisory may be years old when it becomes known. */
function inForceSince(
  inForce: readonly FlagEntry[],
  rules: DestinationRules,
): Pick<DestinationReading, 'crisisNow' | 'advisorySince' | 'advisoryAt'> {
  const of = (code: string): FlagEntry[] => inForce.filter(({ flag, value }) => flag === code && value !== 'no');
  const advisories = rules.notesSpeakNarrowly === true ? of('nonReturnAdvisory') : [];
  const advisorySince = latest(advisories.flatMap(({ from, recordedAt }) => [from, recordedAt?.slice(0, 10) ?? null]));
  const crisisNow = latest([...of('crisisEvent').map(({ from }) => from), advisorySince]);
  const advisoryAt = latest(advisories.map(({ recordedAt }) => recordedAt ?? null));
  return { crisisNow, ...(advisorySince === null ? {} : { advisorySince }), ...(advisoryAt === null ? {} : { advisoryAt }) };
}

const isAgainst = ({ record }: RegionNote): boolean => record.outcome === 'adverse';

/** The routine note on a country does not answer one against a region of it: only a later one on that region, or within it, does. */
function notesFor(
  all: readonly RegionNote[],
  region: string | null,
  rules: DestinationRules,
): Pick<DestinationReading, 'notes' | 'warnings'> {
  const hers = all.filter((note) => concerns({ region: note.region, isWorrying: isAgainst(note) }, region));
  const isAnswered = (warning: RegionNote): boolean =>
    all.some((note) => !isAgainst(note) && note.region === warning.region && note.record.validFrom > warning.record.validFrom);
  const warnings = (rules.notesSpeakNarrowly === true ? hers : []).flatMap((note) =>
    (note.region !== null || readsWarnings(rules)) && isAgainst(note) && !isAnswered(note)
      ? [{ region: note.region, dated: note.record.validFrom }]
      : [],
  );
  const isWithinAll = ({ region: of }: RegionNote): boolean =>
    warnings.every((warning) => warning.region === null || (of !== null && regionContains(warning.region, of) === 'yes'));
  const notes = hers.filter((note) => isAgainst(note) || isWithinAll(note)).map(({ record }) => record);
  return warnings.length === 0 ? { notes } : { notes, warnings };
}

/** What lowers a region rests on a favourable note, and a later warning outweighs that. */
function isLastWordAgainst({ notes, warnings = [] }: Pick<DestinationReading, 'notes' | 'warnings'>): boolean {
  return warnings.some(({ dated }) => !notes.some(({ outcome, validFrom }) => outcome === 'favourable' && validFrom > dated));
}

/** The routine note that answers a warning of the country does not say that a region is still safer than its figures. */
function isWarnedSinceJudged(notes: readonly RegionNote[], region: string): boolean {
  const judged = latest(
    notes.filter((note) => note.region === region && note.record.outcome === 'favourable').map(({ record }) => record.validFrom),
  );
  return isWarnedSince(notes, region, judged ?? '');
}

/** Whether a note of that day or later speaks against the region, what it lies in, or a part of it. */
export function isWarnedSince(notes: readonly RegionNote[], region: string, day: string): boolean {
  return notes.some(
    (note) => isAgainst(note) && note.record.validFrom >= day && concerns({ region: note.region, isWorrying: true }, region),
  );
}

/**
 * EV-01 falls with a later crisis that touches the region, and does not rise again when the crisis is over (docs/concepts/evidence.md). One
 * that was over before anybody said what it touched counts as having touched it: while it lasts, SG-11 waits for that answer.
 */
function crisisSince(said: readonly FlagEntry[], rules: DestinationRules, today: string): string | null {
  const begun = (code: string, wanted: Tri): FlagEntry[] =>
    said.filter((one) => one.flag === code && one.value === wanted && countsFrom(one, rules) <= today);
  const touched = begun('regionAffected', 'yes');
  const spared = begun('regionAffected', 'no');
  const doubted = rules.reassuresNarrowly === true ? begun('regionAffected', 'unknown') : [];
  const within = (day: string, { until }: FlagEntry): boolean => until === null || day <= until;
  const overtaking = begun('crisisEvent', 'yes').flatMap((crisis) => {
    const { until } = crisis;
    const isOver = until !== null && until < today;
    const reached = [
      ...touched.filter((one) => within(one.from, crisis) && within(crisis.from, one)),
      ...doubted.filter((one) => isOver && one.from <= until && within(until, one)),
    ];
    // Who assessed while the fighting was elsewhere knew nothing of what it did to this place.
    if (reached.length > 0) return rules.overtakesOnReaching === true ? [crisis, ...reached] : [crisis];
    return isOver && !spared.some((one) => speaksOf(one, crisis, rules) && within(until, one)) ? [crisis] : [];
  });
  return latest(overtaking.map(({ from }) => from));
}

/** Whether a dimension rose to high or extreme, or is a new gap. A gap counts as high, so one that is filled with high is no rise. */
export function isWorse(before: readonly ReadDimension[], after: readonly ReadDimension[]): boolean {
  return after.some(({ code, level }) => {
    const was = before.find((one) => one.code === code)?.level;
    return level === 'high' ? was === 'low' || was === 'moderate' : level !== was && (level === 'extreme' || level === 'unknown');
  });
}

/**
 * What changes did is written in the version. What time did makes no version: it is found by reading the eve and the day of each turn.
 * Who goes to an unknown region may go to any that became worse.
 */
function worseSince(
  { worsened = {} }: ProfileSnapshot,
  region: string | null,
  turned: readonly { readonly day: string; readonly region: string | null }[],
  turnsWorse: (day: string, at: string | null) => boolean,
): Pick<DestinationReading, 'worseSince' | 'worseAt'> {
  const written = region === null ? latest(Object.values(worsened)) : (worsened[region in worsened ? region : ELSEWHERE] ?? null);
  const later = [...new Set(turned.map(({ day }) => day))].filter((day) => written === null || day > written).sort();
  const placesOf = (day: string): (string | null)[] =>
    region === null ? [null, ...new Set(turned.flatMap((turn) => (turn.day === day ? (turn.region ?? ELSEWHERE) : [])))] : [region];
  const byTime = later.findLast((day) => placesOf(day).some((at) => turnsWorse(day, at)));
  if (byTime !== undefined) return { worseSince: byTime, worseAt: `${byTime}T00:00:00.000Z` };
  return written === null
    ? {}
    : { worseSince: written.slice(0, 10), worseAt: written.includes('T') ? written : `${written}T23:59:59.999Z` };
}

/**
 * See docs/concepts/destinations.md: levels, flags and ages as of a day, for a region of the country (null = unknown: the worst of country
 * and regions). Pure, so that an old review can be read again.
 */
export function readProfile(snapshot: ProfileSnapshot, rules: DestinationRules, today: string, region: string | null): DestinationReading {
  const noted = notesFor(snapshot.notes, region, rules);
  const lowers = !readsWarnings(rules) || !isLastWordAgainst(noted);
  const hasFallen = (one: RegionOverride): boolean => rules.reassuresNarrowly === true && isWarnedSinceJudged(snapshot.notes, one.region);
  const overrides = (snapshot.overrides ?? []).filter((one) => one.effect === 'raise' || (lowers && !hasFallen(one)));
  const ahead = overrides.map((one) => (one.effect === 'raise' ? { ...one, from: aheadOf(one.from, rules) } : one));
  const readOn = (day: string, at: string | null, by = ahead): ReadDimension[] => readRegion(snapshot.indicators, by, rules, day, at);
  // On its own day too: a version that was made under a rulebook which did not look ahead has not written the rise down.
  const turnsWorse = (day: string, at: string | null): boolean =>
    [ahead, overrides].some((by) => isWorse(readOn(addDays(day, -1), at, by), readOn(day, at, by)));
  const read = readOn(today, region);
  const dimensions = Object.fromEntries(read.map(({ code, level }) => [code, level]));
  const said = snapshot.flags
    .map((entry) => aged(entry, rules))
    .filter((entry) => concerns({ region: entry.region, isWorrying: entry.value !== 'no' }, region));
  const entries = said.filter(
    (entry) => isInForce(entry, rules, today) && !(rules.overtakesOnReaching === true && isHitSince(entry, said, today)),
  );
  const indicators = read.flatMap((dimension) => dimension.indicators);
  const flags = readFlags(entries, rules, indicators);
  flags['profileIncomplete'] = read.some(({ level }) => level === 'unknown') ? 'yes' : 'no';
  // While the region is unknown, a warning of one is a question and no finding: SG-09 asks for the region.
  const isWarned = noted.warnings?.some((warning) => warning.region === null || region !== null) === true;
  if (readsWarnings(rules)) flags[WARNED] = isWarned ? 'yes' : 'no';
  const levelTurns = [
    ...read.flatMap(indicatorsOf).map((one) => ({ day: one.staleOn, region: one.value.region })),
    ...[...ahead, ...overrides].flatMap((one) => turnsOf(one).map((day) => ({ day, region: one.region }))),
  ];
  const flagTurns = said.flatMap((entry) => turnsOf({ ...entry, from: countsFrom(entry, rules) }));
  const turns = [...levelTurns.map(({ day }) => day), ...flagTurns].filter((day) => day > today);
  // Days before the version were lived with other figures: one that was stale when it came never turned so here.
  const turned = levelTurns.filter(({ day }) => day <= today && day > (snapshot.madeOn ?? ''));
  return {
    level: destinationLevel(dimensions, rules, read),
    dimensions,
    read,
    flags,
    ...noted,
    changesOn: turns.sort()[0] ?? null,
    crisisSince: crisisSince(said, rules, today),
    ...inForceSince(entries, rules),
    ...worseSince(snapshot, region, turned, turnsWorse),
  };
}

/** Whether figures and notes let a lowering count today, or on its first day if that is to come. */
export function wouldLower(snapshot: ProfileSnapshot, lowering: RegionOverride, rules: DestinationRules, today: string): boolean {
  const { region, dimension, from } = lowering;
  const levelWith = (...overrides: RegionOverride[]) =>
    readProfile({ ...snapshot, overrides }, rules, from > today ? from : today, region).dimensions[dimension];
  return levelWith(lowering) !== levelWith();
}

/** The profile of a destination nobody named. */
export const UNKNOWN_DESTINATION: ProfileSnapshot = { country: null, version: 0, indicators: [], flags: [], notes: [] };
