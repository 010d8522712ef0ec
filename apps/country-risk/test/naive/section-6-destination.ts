/**
 * The scales of docs/concepts/destinations.md, written independently of the rulebook's tables. Each maps a value or class to a level, or to
 * undefined if it is invalid.
 */
type Level = 'low' | 'moderate' | 'high' | 'extreme';
export type Value = number | string;

const steps =
  (moderate: number, high: number, extreme: number, min: number, max: number) =>
  (value: Value): Level | undefined => {
    if (typeof value !== 'number' || !(value >= min && value <= max)) return undefined;
    return value >= extreme ? 'extreme' : value >= high ? 'high' : value >= moderate ? 'moderate' : 'low';
  };
const percentile =
  (low: number, moderate: number, high: number) =>
  (value: Value): Level | undefined => {
    if (typeof value !== 'number' || !(value >= 0 && value <= 100)) return undefined;
    return value >= low ? 'low' : value >= moderate ? 'moderate' : value >= high ? 'high' : 'extreme';
  };
const named =
  (names: Readonly<Record<string, Level>>) =>
  (value: Value): Level | undefined =>
    names[String(value)];

interface Indicator {
  readonly dimension: string;
  readonly level: (value: Value) => Level | undefined;
  readonly months: number;
}
export const INDICATORS: Readonly<Record<string, Indicator>> = {
  'ucdp-deaths': { dimension: 'D1', level: steps(25, 100, 1000, 0, 5_000_000), months: 24 },
  'inform-conflict-intensity': { dimension: 'D1', level: steps(1, 5, 9, 0, 10), months: 18 },
  'wgi-political-stability': { dimension: 'D1', level: percentile(40, 20, 5), months: 36 },
  'wgi-rule-of-law': { dimension: 'D2', level: percentile(60, 30, 10), months: 36 },
  'wgi-control-of-corruption': { dimension: 'D2', level: percentile(60, 30, 10), months: 36 },
  'tip-tier': {
    dimension: 'D3',
    level: named({ '1': 'low', '2': 'moderate', '2 Watch List': 'high', '3': 'extreme', 'Special Case': 'extreme' }),
    months: 24,
  },
  'missing-treaties': { dimension: 'D4', level: steps(1, 2, Infinity, 0, 6), months: 180 },
  'gender-inequality-index': { dimension: 'D5', level: steps(0.2, 0.4, 0.6, 0, 1), months: 60 },
  'human-development-index': {
    dimension: 'D6',
    level: (value) => {
      if (typeof value !== 'number' || !(value >= 0 && value <= 1)) return undefined;
      return value >= 0.8 ? 'low' : value >= 0.7 ? 'moderate' : value >= 0.55 ? 'high' : 'extreme';
    },
    months: 60,
  },
  'inform-access-to-health-care': { dimension: 'D7', level: steps(3.5, 5, 6.5, 0, 10), months: 18 },
  'inform-risk-class': {
    dimension: 'D8',
    level: named({ 'Very Low': 'low', Low: 'low', Medium: 'moderate', High: 'high', 'Very High': 'extreme' }),
    months: 18,
  },
  'displaced-per-thousand': { dimension: 'D9', level: steps(1, 5, 20, 0, 1000), months: 24 },
  'travel-warning-ca': { dimension: 'D10', level: steps(1, 2, Infinity, 0, 3), months: 3 },
  'travel-warning-us': { dimension: 'D10', level: steps(2, 3, Infinity, 1, 4), months: 3 },
  'travel-warning-au': { dimension: 'D10', level: steps(2, 3, Infinity, 1, 4), months: 3 },
};
const DIMENSIONS = ['D1', 'D2', 'D3', 'D4', 'D5', 'D6', 'D7', 'D8', 'D9', 'D10'];
const PROTECTION = DIMENSIONS.slice(0, 5);
const CONDITION = DIMENSIONS.slice(5);
const WORST_FIRST: readonly Level[] = ['extreme', 'high', 'moderate', 'low'];

export interface Measured {
  readonly indicator: string;
  readonly value: Value;
  readonly referenceEnd: string;
}

/** Age runs from the end of the reference period. The last fresh day is the same day that many months later, or the end of that month. */
function isFresh({ indicator, referenceEnd }: Measured, months: number, today: string): boolean {
  if (indicator === '') return false;
  const [year = 0, month = 0, day = 0] = referenceEnd.split('-').map(Number);
  const whole = month - 1 + months;
  const [thenYear, thenMonth] = [year + Math.floor(whole / 12), whole % 12];
  const last = Math.min(day, new Date(Date.UTC(thenYear, thenMonth + 1, 0)).getUTCDate());
  return today <= new Date(Date.UTC(thenYear, thenMonth, last)).toISOString().slice(0, 10);
}

/**
 * Returns the worst level of the indicators, including stale ones, or null if there are none. Deaths are extreme only at ten per million
 * inhabitants, or if that rate is unknown.
 */
function worstLevel(dimension: string, measured: readonly Measured[]): string | null {
  const rates = measured.filter((one) => one.indicator === 'ucdp-deaths-per-million');
  const levels = measured.flatMap((one) => {
    const rule = INDICATORS[one.indicator];
    if (rule?.dimension !== dimension) return [];
    const level = rule.level(one.value);
    const rate = rates.find(({ referenceEnd }) => referenceEnd >= one.referenceEnd);
    const isRare =
      one.indicator === 'ucdp-deaths' && level === 'extreme' && typeof rate?.value === 'number' && rate.value >= 0 && rate.value < 10;
    return [isRare ? 'high' : level];
  });
  return WORST_FIRST.find((level) => levels.includes(level)) ?? null;
}

/** Only a fresh and valid value makes a dimension known. */
function dimensionLevel(dimension: string, measured: readonly Measured[], today: string): string {
  const fresh = measured.filter((one) => isFresh(one, INDICATORS[one.indicator]?.months ?? 0, today));
  return worstLevel(dimension, fresh) === null ? 'unknown' : (worstLevel(dimension, measured) ?? 'unknown');
}

/** The first matching row wins. An unknown dimension counts as one `high`, and also as `extreme` if it has a stale extreme figure. */
export function naiveDestinationLevel(levels: Readonly<Record<string, string | undefined>>, measured: readonly Measured[] = []): string {
  if (measured.length > 0 && naiveDestinationLevel(levels) === 'unknown') return 'unknown';
  const of = (code: string): string => levels[code] ?? 'unknown';
  const count = (codes: readonly string[], ...wanted: string[]): number =>
    codes.filter((code) => wanted.includes(of(code)) || (wanted.includes('extreme') && worstLevel(code, measured) === 'extreme')).length;
  if (count(['D1'], 'extreme') === 1 || count(PROTECTION, 'extreme') >= 2) return 'extreme';
  if (['D1', 'D2', 'D3'].some((code) => of(code) === 'unknown') || count(DIMENSIONS, 'unknown') >= 3) return 'unknown';
  if (of('D1') === 'high' || count(PROTECTION, 'extreme') >= 1) return 'high';
  if (count(PROTECTION, 'high', 'unknown') >= 2 || count(CONDITION, 'extreme') >= 2) return 'high';
  if (count(DIMENSIONS, 'high', 'extreme', 'unknown') >= 1 || count(DIMENSIONS, 'moderate') >= 3) return 'moderate';
  return 'low';
}

export function naiveDimensions(measured: readonly Measured[], today: string): Record<string, string> {
  return Object.fromEntries(DIMENSIONS.map((code) => [code, dimensionLevel(code, measured, today)]));
}
