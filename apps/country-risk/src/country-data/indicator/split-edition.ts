import { addDays } from '@safeguard/contracts';
import { levelOfValue, readDimension, worst } from '../../country/dimension-level.js';
import type { IndicatorValue } from '../../country/dimension-level.js';
import type { EventDifference } from '../country-event/diff-events.js';
import type { DestinationRules } from '../../rulebook/rulebook-content.js';
import type { ParsedEdition, ParsedValue } from './import-format.js';
import { RENEWED_AFTER_DAYS } from './feed-checks.js';

export interface SplitEdition {
  /** Data showing higher or unchanged risk, which is applied automatically. */
  readonly automatic: ParsedEdition;
  /** Data that would make a destination look safer. It waits for an analyst. */
  readonly held: ParsedEdition;
}

type Handling = 'apply' | 'hold' | 'skip';

/**
 * Decides how to handle a new value by comparing the indicator's level, not the dimension's level. Otherwise a milder value that another
 * publisher's value masks today would lower the dimension unnoticed when that value expires.
 */
function handlingOf(next: ParsedValue, inUse: readonly IndicatorValue[], rules: DestinationRules, today: string): Handling {
  const dimension = rules.dimensions.find(({ indicators }) => indicators.some(({ code }) => code === next.indicator));
  const rule = dimension?.indicators.find(({ code }) => code === next.indicator);
  if (dimension === undefined || rule === undefined) return 'hold';
  const level = levelOfValue(rule, next.value);
  const known = inUse.find(({ indicator, region }) => indicator === next.indicator && region === next.region);
  if (known === undefined) {
    // Hold the first value of an unknown dimension unless it is extreme. An unknown dimension blocks approvals, so any other value lowers
    // the destination's risk.
    return level !== 'extreme' && readDimension(dimension, inUse, today).level === 'unknown' ? 'hold' : 'apply';
  }
  if (known.referenceEnd > next.referenceEnd) return 'skip';
  if (known.value === next.value && known.referenceEnd > addDays(next.referenceEnd, -RENEWED_AFTER_DAYS)) return 'skip';
  const before = levelOfValue(rule, known.value);
  return before !== null && level !== null && worst([before, level]) !== level ? 'hold' : 'apply';
}

/** Returns whether the event ends or becomes less certain, without the report adding anything worse. */
const softens = ({ from, to, since }: EventDifference): boolean => since === null || (from === 'yes' && to === 'unknown');

const keyOf = ({ flag, country, key }: Pick<EventDifference, 'flag' | 'country' | 'key'>): string => [flag, country, key].join('\n');

/** Returns the edition with only these values and events. */
export function partOf(whole: ParsedEdition, values: readonly ParsedValue[], events: readonly EventDifference[]): ParsedEdition {
  const keys = new Set(events.map(keyOf));
  const part = { ...whole, values, flags: whole.flags.filter((flag) => keys.has(keyOf(flag))) };
  if (whole.changed === undefined) return part;
  // Each part lists only its own countries. Otherwise applying one part would make the other part count as an outdated copy.
  const countries = new Set(values.map(({ country }) => country));
  const changedIn = Object.entries(whole.changed.in).filter(([country]) => countries.has(country));
  return { ...part, changed: { at: whole.changed.at, in: Object.fromEntries(changedIn) } };
}

/**
 * Splits a fetched edition into a part that is applied automatically and a part that waits for an analyst. Entries that change nothing are
 * in neither part.
 */
export function splitEdition(
  fetched: ParsedEdition,
  inUse: (country: string) => readonly IndicatorValue[],
  events: readonly EventDifference[],
  rules: DestinationRules,
  today: string,
): SplitEdition {
  const handlings = fetched.values.map((value) => handlingOf(value, inUse(value.country), rules, today));
  const valuesTo = (handling: Handling): ParsedValue[] => fetched.values.filter((_, index) => handlings[index] === handling);
  // Only the automatic part records the check. If the held part did too, every later fetch would supersede it.
  const { lookedUp: _lookedUp, ...held } = partOf(fetched, valuesTo('hold'), events.filter(softens));
  const worse = events.filter((event) => !softens(event));
  return { automatic: partOf(fetched, valuesTo('apply'), worse), held };
}
