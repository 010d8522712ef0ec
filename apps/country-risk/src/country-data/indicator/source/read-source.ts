import { printable } from '@safeguard/contracts';
import { MAX_PROBLEMS, refused, RefusedImport } from '../import-format.js';
import type { ImportProblem, ParsedEdition, ParsedFlag } from '../import-format.js';
import { indicatorRules } from '../indicator-value.js';
import type { IndicatorRules } from '../indicator-value.js';
import { truncateText } from '../storable-text.js';
import { LivenessCheck } from './liveness-check.js';
import { quoteCell } from './cell.js';
import { checksOf } from './checks.js';
import type { OtherSheets } from './checks.js';
import { patternOf } from './pattern.js';
import { readPlace } from './places.js';
import type { Place } from './places.js';
import { openEventOf, readFlag } from './read-flag.js';
import { readRelease } from './read-period.js';
import type { Release } from './read-period.js';
import type { ReadingContext } from './reading-context.js';
import type { CountryRule, SourceDescription } from './source-description.js';
import type { SourceRow } from './source-row.js';
import { ValueReader } from './value-reader.js';

const MAX_LEFT_OUT = 100;
/** A thousand disasters yield about as many flags, and ReliefWeb lists about 4 000 in all. */
const MAX_FLAGS = 20_000;
/** The limit on country names in one cell. It exceeds the number of countries. */
const MAX_NAMES = 300;
/** Limits the total length of all unique keys. The keys of the whole UCDP GED have about 2 400 000 characters. */
const MAX_KEY_CHARACTERS = 8_000_000;

/**
 * Reads a file's rows according to its source description. The result is either all of the file's data, or the rows and columns that break
 * a rule.
 */
export class SourceReader {
  private readonly problems: ImportProblem[] = [];
  private readonly leftOut = new Map<string, number>();
  private readonly flags = new Map<string, ParsedFlag>();
  private readonly once = new Set<string>();
  private readonly release: Release;
  private readonly checks;
  private readonly values: ValueReader;
  private readonly liveness: LivenessCheck | null;
  private readonly unplaced = { count: 0, names: [] as string[] };
  private lacksCountries = false;
  private keyCharacters = 0;
  private last: SourceRow | undefined;
  rowsRead = 0;

  constructor(
    private readonly source: SourceDescription,
    private readonly context: ReadingContext,
    sheets: OtherSheets,
  ) {
    const indicators: IndicatorRules = indicatorRules(context.rules);
    this.release = readRelease(source, sheets, context.given, context.today);
    this.checks = checksOf(source.checks ?? [], sheets, source.missing ?? []);
    this.values = new ValueReader(source, context, this.release, indicators, {
      problem: (found) => {
        this.problem(found);
      },
      leaveOut: (what) => {
        this.leaveOut(what);
      },
    });
    this.liveness = source.alive === undefined ? null : new LivenessCheck(source.alive, context.given.asOf ?? context.today);
  }

  read(row: SourceRow): void {
    this.rowsRead += 1;
    this.last = row;
    const maxRows = this.source.rows?.atMost;
    if (maxRows !== undefined && this.rowsRead > maxRows) {
      throw new RefusedImport([{ pointer: this.firstPlace(row), rule: 'rows', detail: `there are more than ${String(maxRows)} rows` }]);
    }
    this.checkOnce(row);
    const { countries, unknown } = this.placesOf(row);
    // A storm at sea has no country, but still shows that the source is being updated.
    const undated = this.liveness?.record(row, countries ?? []) ?? null;
    if (undated !== null) this.problem(undated);
    if (countries === null || unknown.length > 0) this.nameUnplaced(row, unknown);
    if (countries === null) return;
    const all = this.source.looksUp?.allCountriesIn;
    if (all !== undefined && (row.text(all) ?? '') === '') this.lacksCountries = true;
    for (const check of this.checks) for (const found of check.row(row, this.codeOf(row))) this.problem(found);
    this.values.read(row, countries);
    for (const country of countries) this.readFlags(row, country);
  }

  end(): ParsedEdition {
    const minRows = this.source.rows?.atLeast;
    if (minRows !== undefined && this.rowsRead < minRows) {
      const pointer = this.last === undefined ? 'file' : this.firstPlace(this.last);
      this.problem({
        pointer,
        rule: 'rows',
        detail: `the file ends after ${String(this.rowsRead)} rows; an edition has at least ${String(minRows)}`,
      });
    }
    if (this.rowsRead === 0) this.problem({ pointer: 'file', rule: 'rows', detail: 'the table has no rows' });
    for (const check of this.checks) for (const found of check.end()) this.problem(found);
    const read = this.values.end();
    for (const found of this.liveness?.end(read.values.map(({ value }) => value)) ?? []) this.problem(found);
    if (this.problems.length === 0 && read.values.length === 0 && this.source.flags === undefined) {
      this.problem({
        pointer: 'file',
        rule: 'values',
        detail: `holds no value${read.notes.length === 0 ? '' : `: ${read.notes.join('; ')}`}`,
      });
    }
    if (this.problems.length > 0) throw new RefusedImport(this.problems);
    const provenanceOf = (pick: 'publisher' | 'edition' | 'licence', constant: unknown): string =>
      typeof constant === 'string' && constant !== 'given'
        ? constant
        : truncateText([...new Set(read.values.map((value) => value[pick]))].join('; '), 300);
    return {
      publisher: provenanceOf('publisher', this.source.publisher),
      edition: this.release.edition === '' ? provenanceOf('edition', undefined) : this.release.edition,
      licence: provenanceOf('licence', this.source.licence),
      rowsRead: this.rowsRead,
      missing: this.values.missing,
      leftOut: Object.fromEntries(this.leftOut),
      ...(this.unplaced.count === 0 ? {} : { unplaced: this.unplaced }),
      ...(this.lacksCountries ? { lacksCountries: true } : {}),
      notes: read.notes,
      values: read.values,
      flags: [...this.flags.values()],
      ...this.lookedUp(),
      ...(this.liveness === null || read.values.length === 0
        ? {}
        : { changed: { at: this.liveness.changedAt, in: this.liveness.changedIn } }),
    };
  }

  private lookedUp(): Pick<ParsedEdition, 'lookedUp'> {
    const { asOf: on, wholeWorld } = this.context.given;
    if (on === undefined || this.source.looksUp === undefined) return {};
    const { indicator, leastCountries } = this.source.looksUp;
    const named = new Set([...this.flags.values()].map(({ country }) => country));
    const isOfWorld = wholeWorld === true && named.size >= leastCountries && !this.lacksCountries;
    return { lookedUp: { on, indicator, isOfWorld, ...(this.liveness === null ? {} : { changedAt: this.liveness.changedAt }) } };
  }

  /**
   * Lists events without a country for the analyst. A cyclone at sea is recorded for no country, because only an analyst can say where it
   * is heading.
   */
  private nameUnplaced(row: SourceRow, unknown: readonly string[]): void {
    const places = unknown.length === 0 ? '' : ` (unknown place: ${truncateText(unknown.join(', '), 100)})`;
    const events = this.source.flags?.flatMap((rule) => openEventOf(rule, row) ?? []);
    for (const name of events ?? (unknown.length === 0 ? [] : [this.source.title])) {
      this.unplaced.count += 1;
      if (this.unplaced.names.length < MAX_LEFT_OUT) this.unplaced.names.push(printable(name + places));
    }
  }

  private readFlags(row: SourceRow, country: string): void {
    for (const rule of this.source.flags ?? []) {
      const flag = readFlag(rule, row, country, this.context.today, this.context.given);
      if ('pointer' in flag) {
        this.problem(flag);
        continue;
      }
      const key = `${flag.flag} ${country} ${flag.key}`;
      if (this.flags.has(key))
        this.problem({ pointer: row.at(rule.key[0] ?? ''), rule: 'duplicate', detail: `${quoteCell(flag.key)} is there already` });
      this.flags.set(key, flag);
      if (this.flags.size > MAX_FLAGS)
        throw refused(this.firstPlace(row), 'rows', `the file holds more than ${String(MAX_FLAGS)} flags, one for each event and country`);
    }
  }

  /**
   * Resolves a row's countries. `countries` is null if no country is named or recognised. `unknown` holds the names that the analyst must
   * resolve.
   */
  private placesOf(row: SourceRow): { countries: readonly string[] | null; unknown: readonly string[] } {
    const { from, leaveOutEmpty, reportUnknown } = this.source.country;
    const countries = new Set<string>();
    const unknown: string[] = [];
    let isNamed = false;
    for (const rule of from) {
      const places = this.placesIn(row, rule);
      isNamed ||= places.length > 0;
      for (const { name, place } of places) {
        if ('countries' in place) for (const country of place.countries) countries.add(country);
        else if ('leftOut' in place) this.leaveOut(place.leftOut);
        else if (reportUnknown === true || this.context.given.isFetched === true) unknown.push(name);
        else this.problem({ pointer: row.at(rule.column), rule: 'country', detail: place.problem });
      }
      if (isNamed && unknown.length === 0) break;
    }
    for (const name of unknown) this.leaveOut(name);
    if (!isNamed && leaveOutEmpty === true) this.leaveOut('names no country');
    else if (!isNamed) this.problem({ pointer: row.at(from[0]?.column ?? ''), rule: 'country', detail: 'nothing names the country' });
    return { countries: countries.size === 0 ? null : [...countries], unknown };
  }

  private placesIn(row: SourceRow, { column, scheme, extract, upper }: CountryRule['from'][number]): { name: string; place: Place }[] {
    const { country } = this.source;
    const read = (name: string): Place => readPlace(upper === true ? name.toUpperCase() : name, scheme, country, this.context.codes);
    const whole = row.text(column) ?? '';
    const text = extract === undefined ? whole : (patternOf(extract).exec(whole)?.[1] ?? '');
    // "Moldova, Republic of" is one name, although it holds the separator.
    const listed = country.many === undefined || 'countries' in read(text) ? [text] : text.split(country.many, MAX_NAMES + 1);
    if (listed.length > MAX_NAMES) throw refused(row.at(column), 'country', `lists more than ${String(MAX_NAMES)} countries`);
    const names = listed.map((name) => name.trim()).filter((name) => name !== '');
    return names.map((name) => ({ name, place: read(name) }));
  }

  private checkOnce(row: SourceRow): void {
    const columns = this.source.once;
    if (columns === undefined) return;
    const key = columns.map((column) => row.text(column) ?? '').join('\n');
    this.keyCharacters += key.length;
    if (this.keyCharacters > MAX_KEY_CHARACTERS)
      throw refused(
        row.at(columns[0] ?? ''),
        'text',
        `the keys of the rows have more than ${String(MAX_KEY_CHARACTERS)} characters in all`,
      );
    if (this.once.has(key)) {
      this.problem({
        pointer: row.at(columns[0] ?? ''),
        rule: 'duplicate',
        detail: `${quoteCell(key.replaceAll('\n', ' '))} is there already`,
      });
    }
    this.once.add(key);
  }

  private codeOf(row: SourceRow): string {
    return row.text(this.source.country.from[0]?.column ?? '') ?? '';
  }

  private firstPlace(row: SourceRow): string {
    return row.at(this.source.country.from[0]?.column ?? '');
  }

  private leaveOut(what: string): void {
    const name = this.leftOut.has(what) || this.leftOut.size < MAX_LEFT_OUT ? printable(truncateText(what, 80)) : 'others';
    this.leftOut.set(name, (this.leftOut.get(name) ?? 0) + 1);
  }

  /** Records a problem, and aborts at the limit, because the rest of a broken file adds nothing new. */
  private problem(found: ImportProblem): void {
    this.problems.push(found);
    if (this.problems.length >= MAX_PROBLEMS) throw new RefusedImport(this.problems);
  }
}
