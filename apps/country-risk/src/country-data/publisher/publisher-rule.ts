import type { AddedRule } from '../../country/dimension-level.js';
import type { DestinationRules } from '../../rulebook/rulebook-content.js';

export const PUBLISHER_STATUSES = ['proposed', 'active', 'withdrawn'] as const;
export type PublisherStatus = (typeof PUBLISHER_STATUSES)[number];
export const DIRECTIONS = ['higher-is-worse', 'higher-is-better'] as const;

/** Where each level begins: at or above these values if higher is worse, below them if higher is better. */
export interface Thresholds {
  readonly moderate: number;
  readonly high: number;
  /** Null if the indicator never raises a dimension to extreme. */
  readonly extreme: number | null;
}

/** An added indicator as the analyst describes it. */
export interface IndicatorSettings {
  readonly publisher: string;
  readonly title: string;
  readonly dimension: string;
  readonly direction: AddedRule['direction'];
  readonly thresholds: Thresholds;
  /** A value outside the scale causes the file to be rejected, which catches codes such as -99 and rescaled editions. */
  readonly scale: { readonly min: number; readonly max: number };
  readonly staleAfterMonths: number;
}

interface SettingProblem {
  readonly pointer: string;
  readonly rule: string;
  readonly detail: string;
}

export function settingProblems({ dimension, direction, thresholds, scale }: IndicatorSettings, rules: DestinationRules): SettingProblem[] {
  const problems: SettingProblem[] = [];
  const codes = rules.dimensions.map(({ code }) => code);
  if (!codes.includes(dimension))
    problems.push({ pointer: '#/dimension', rule: 'dimension', detail: `must be one of ${codes.join(', ')}` });
  if (scale.max <= scale.min) return [...problems, { pointer: '#/scale/max', rule: 'scale-order', detail: 'must be above the minimum' }];
  const [sign, side] = direction === 'higher-is-worse' ? [1, 'above'] : [-1, 'below'];
  let milder: { level: string; bound: number } | undefined;
  for (const level of ['moderate', 'high', 'extreme'] as const) {
    const bound = thresholds[level];
    if (bound === null) continue;
    const pointer = `#/thresholds/${level}`;
    if (bound < scale.min || bound > scale.max)
      problems.push({
        pointer,
        rule: 'threshold-scale',
        detail: `must lie on the scale, from ${String(scale.min)} to ${String(scale.max)}`,
      });
    else if (milder !== undefined && sign * (bound - milder.bound) <= 0)
      problems.push({
        pointer,
        rule: 'threshold-order',
        detail: `must be ${side} the threshold for ${milder.level}, as the direction is ${direction}`,
      });
    milder = { level, bound };
  }
  return problems;
}

/** The settings as an indicator rule. The rulebook's cut-offs are always lower bounds, so for `higher-is-better` they shift by one level. */
export function ruleOf(
  code: string,
  { publisher, title, dimension, direction, thresholds, scale, staleAfterMonths }: IndicatorSettings,
): AddedRule {
  const { moderate, high, extreme } = thresholds;
  const unit = `${String(scale.min)}–${String(scale.max)}`;
  const rule = { code, title, publisher, dimension, direction, unit, range: [scale.min, scale.max] as const, staleAfterMonths };
  if (direction === 'higher-is-worse') return { ...rule, cutoffs: { moderate, high, ...(extreme === null ? {} : { extreme }) } };
  if (extreme === null) return { ...rule, cutoffs: { low: moderate, moderate: high }, below: 'high' };
  return { ...rule, cutoffs: { low: moderate, moderate: high, high: extreme } };
}

/** The inverse of `ruleOf`. */
export function settingsOf({
  publisher,
  title,
  dimension,
  direction,
  cutoffs = {},
  range = [0, 0],
  staleAfterMonths,
}: AddedRule): IndicatorSettings {
  const [moderate = 0, high = 0, extreme = null] =
    direction === 'higher-is-worse' ? [cutoffs.moderate, cutoffs.high, cutoffs.extreme] : [cutoffs.low, cutoffs.moderate, cutoffs.high];
  const scale = { min: range[0], max: range[1] };
  return { publisher, title, dimension, direction, thresholds: { moderate, high, extreme }, scale, staleAfterMonths };
}

/** Builds an indicator code that is readable in the audit log and cannot collide with the rulebook's codes. */
export function indicatorCode(title: string, publisherId: string): string {
  const words = title.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  return ['added', words.join('-').slice(0, 24), publisherId.slice(-8)].join('-').replace(/-+/g, '-');
}

/** A withdrawal request expires after 72 hours, so that both analysts judge the same situation. */
const REQUEST_LIFETIME_MS = 72 * 60 * 60 * 1000;

export const isWithdrawalAsked = (of: { readonly status: PublisherStatus; readonly withdrawalAskedAt: Date | null }, now: Date): boolean =>
  of.status === 'active' && of.withdrawalAskedAt !== null && now.getTime() < of.withdrawalAskedAt.getTime() + REQUEST_LIFETIME_MS;
