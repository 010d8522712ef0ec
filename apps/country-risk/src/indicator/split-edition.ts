import { addDays } from '@safeguard/contracts';
import { levelOfValue, readDimension, worst } from '../country/dimension-level.js';
import type { IndicatorValue } from '../country/dimension-level.js';
import type { EventDifference } from '../country-event/diff-events.js';
import type { DestinationRules } from '../rulebook/rulebook-content.js';
import type { ParsedEdition, ParsedValue } from './import-format.js';
import { RENEWED_AFTER_DAYS } from './look-ups.js';

export interface SplitEdition {
  /** Worse and unchanged news. */
  readonly automatic: ParsedEdition;
  /** What would make a destination look safer. It waits for an analyst. */
  readonly held: ParsedEdition;
}

type Handling = 'apply' | 'hold' | 'skip';

/**
 * Compares the level of the indicator, not of its dimension: a milder value that another publisher hides today would lower the dimension
 * unseen when that publisher's value expires.
 */
function handlingOf(next: ParsedValue, inUse: readonly IndicatorValue[], rules: DestinationRules, today: string): Handling {
  const dimension = rules.dimensions.find(({ indicators }) => indicators.some(({ code }) => code === next.indicator));
  const rule = dimension?.indicators.find(({ code }) => code === next.indicator);
  if (dimension === undefined || rule === undefined) return 'hold';
  const level = levelOfValue(rule, next.value);
  const known = inUse.find(({ indicator, region }) => indicator === next.indicator && region === next.region);
  if (known === undefined) {
    // An unknown dimension blocks approvals, so its first value lowers the destination unless it is extreme.
    return level !== 'extreme' && readDimension(dimension, inUse, today).level === 'unknown' ? 'hold' : 'apply';
  }
  if (known.referenceEnd > next.referenceEnd) return 'skip';
  if (known.value === next.value && known.referenceEnd > addDays(next.referenceEnd, -RENEWED_AFTER_DAYS)) return 'skip';
  const before = levelOfValue(rule, known.value);
  return before !== null && level !== null && worst([before, level]) !== level ? 'hold' : 'apply';
}

/** The event ends or becomes less certain, and the report adds nothing worse. */
const softens = ({ from, to, since }: EventDifference): boolean => since === null || (from === 'yes' && to === 'unknown');

const keyOf = ({ flag, country, key }: Pick<EventDifference, 'flag' | 'country' | 'key'>): string => [flag, country, key].join('\n');

function partOf(whole: ParsedEdition, values: readonly ParsedValue[], events: readonly EventDifference[]): ParsedEdition {
  const keys = new Set(events.map(keyOf));
  const part = { ...whole, values, flags: whole.flags.filter((flag) => keys.has(keyOf(flag))) };
  if (whole.changed === undefined) return part;
  // Only its own countries: otherwise applying one part would make the other count as an outdated copy.
  const countries = new Set(values.map(({ country }) => country));
  const changedIn = Object.entries(whole.changed.in).filter(([country]) => countries.has(country));
  return { ...part, changed: { at: whole.changed.at, in: Object.fromEntries(changedIn) } };
}

/** Splits a fetched edition into what applies by itself and what waits for an analyst. Entries that change nothing are in neither part. */
export function splitEdition(
  fetched: ParsedEdition,
  inUse: (country: string) => readonly IndicatorValue[],
  events: readonly EventDifference[],
  rules: DestinationRules,
  today: string,
): SplitEdition {
  const handlings = fetched.values.map((value) => handlingOf(value, inUse(value.country), rules, today));
  const valuesTo = (handling: Handling): ParsedValue[] => fetched.values.filter((_, index) => handlings[index] === handling);
  // The automatic part records the source refresh. With it, every later refresh would overtake the held part.
  const { lookedUp: _lookedUp, ...held } = partOf(fetched, valuesTo('hold'), events.filter(softens));
  const worse = events.filter((event) => !softens(event));
  return { automatic: partOf(fetched, valuesTo('apply'), worse), held };
}
