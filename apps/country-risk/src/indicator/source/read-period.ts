import { refused } from '../import-format.js';
import type { RefusedImport } from '../import-format.js';
import { HOLDS_NUL } from '../storable-text.js';
import { dayFrom, monthNumber, shown, tidy } from './cell.js';
import type { OtherSheets } from './checks.js';
import { patternOf } from './pattern.js';
import type { SourceDescription } from './source-description.js';
import type { SourceRow } from './source-row.js';

/** What the analyst says of a file that does not say it itself. */
export interface Given {
  readonly edition?: string;
  /** Day the file was fetched or the list checked. */
  readonly asOf?: string;
  /** A list of events or advisories is the publisher's whole one: no page of it, and no region. */
  readonly wholeWorld?: boolean;
  /** Nobody can correct a fetched feed, so an unknown place or a forecast start day does not refuse it. */
  readonly isFetched?: boolean;
}

/** A reference period: in words, and the day it ends. `unfinished`: it has not ended yet. */
export type Period = { readonly text: string; readonly end: string } | { readonly unfinished: string } | { readonly problem: string };

export interface Release {
  readonly edition: string;
  /** null: dated otherwise. */
  readonly releasedOn: string | null;
}

const missingGiven = (name: string, detail: string): RefusedImport => refused(name, 'given', detail);

/** Which edition the file is: what it says, or what the analyst says. */
export function readRelease(source: SourceDescription, sheets: OtherSheets, given: Given, today: string): Release {
  if ('given' in source.period) {
    if (given.asOf === undefined)
      throw missingGiven('asOf', 'say on which day the file was fetched or the list checked: the file does not');
    if (given.asOf > today) throw missingGiven('asOf', 'must not be in the future');
  } else if (given.asOf !== undefined) throw missingGiven('asOf', 'the file says its period itself');
  if (source.edition === 'given') {
    if (given.edition === undefined) throw missingGiven('edition', 'say which edition this is: the file does not');
    if (given.edition.includes('\0')) throw missingGiven('edition', HOLDS_NUL);
    return { edition: given.edition, releasedOn: null };
  }
  if (given.edition !== undefined) throw missingGiven('edition', 'the file says its edition itself');
  if ('column' in source.edition) return { edition: '', releasedOn: null };
  const { sheet, title, release } = source.edition;
  const lines = (sheets.get(sheet) ?? []).map((row) => row.map(tidy).find((cell) => cell !== '') ?? '');
  const match = lines.map((line) => patternOf(release).exec(line)).find((found) => found !== null);
  const name = lines.find((line) => patternOf(title).test(line));
  const [, day, month, year, version] = match ?? [];
  const number = monthNumber(month ?? '');
  const releasedOn = dayFrom(`${year ?? ''}-${String(number).padStart(2, '0')}-${(day ?? '').padStart(2, '0')}`, 'day');
  if (releasedOn === null || name === undefined) {
    throw refused(sheet, 'release', 'the sheet does not say which release this is (day, month, year and version)');
  }
  if (releasedOn > today) throw refused(sheet, 'release', `the release of ${releasedOn} lies in the future`);
  return { edition: `${name} v${version ?? ''}`, releasedOn };
}

function yearPeriod(text: string, ends: string, today: string): Period {
  if (!/^(19|20)\d{2}$/.test(text)) return { problem: `${shown(text)} is no year` };
  const end = `${text}-${ends}`;
  if (text > today.slice(0, 4)) return { problem: `${shown(text)} lies in the future` };
  if (end > today) return { unfinished: `${text} is not over` };
  return { text: ends === '12-31' ? text : `12 months to ${end}`, end };
}

/** The reference period of a value. `heading`: what the header of its column says. */
export function readPeriod(
  source: SourceDescription,
  row: SourceRow,
  release: Release,
  given: Given,
  today: string,
  heading: string,
): Period {
  const rule = source.period;
  if ('release' in rule) return { text: `release of ${release.releasedOn ?? ''}`, end: release.releasedOn ?? '' };
  if ('given' in rule) return { text: `as of ${given.asOf ?? ''}`, end: given.asOf ?? '' };
  if ('columnName' in rule) return yearPeriod(heading, '12-31', today);
  const text = row.text(rule.column) ?? '';
  if (rule.as === 'year') return yearPeriod(text, rule.ends ?? '12-31', today);
  const end = dayFrom(text, 'day');
  if (end === null || end !== text || end > today) return { problem: `${shown(text)} must be a calendar day that is not in the future` };
  return { text: rule.text === undefined ? end : (row.text(rule.text) ?? ''), end };
}
