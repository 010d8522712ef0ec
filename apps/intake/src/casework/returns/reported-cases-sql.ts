import { addDaysTo, startOf } from '@safeguard/contracts';
import { GROUNDS, GROUNDS_UNLESS_VOLUNTARY } from '../../case/state/statements.js';
import { CHECKLIST_RISKS } from '../../person/facts/reported-risks.js';
import type { BindParameter } from './list-filter.js';

/** Both days are included. */
export interface Period {
  readonly from: string;
  readonly to: string;
}

export const DURATIONS = ['week', 'month', 'quarter', 'longer'];

/** SQL for the band in `DURATIONS` of an interval. Null if the interval is null. */
export const durationOf = (interval: string): string =>
  `CASE WHEN ${interval} <= interval '7 days' THEN 'week' WHEN ${interval} <= interval '30 days' THEN 'month'
        WHEN ${interval} <= interval '90 days' THEN 'quarter' WHEN ${interval} IS NOT NULL THEN 'longer' END`;

const statedBars = (bars: typeof GROUNDS, appliesIfVoluntary: boolean) =>
  bars.flatMap(([code, fact, values]) => values.map((value) => ({ code, fact, value, if_voluntary: appliesIfVoluntary })));

/** The facts that are grounds of refusal even before a review: legal bars under their safeguard's code, and risks under their own name. */
const STATED_GROUNDS = JSON.stringify([
  ...statedBars([['SG-01', 'realRiskOfHarm', ['yes']], ...GROUNDS], true),
  ...statedBars(GROUNDS_UNLESS_VOLUNTARY, false),
  ...[...CHECKLIST_RISKS, 'criminalisationRisk'].map((fact) => ({ code: fact, fact, value: 'yes', if_voluntary: true })),
]);

/** SQL for the cases that the report counts in a period. The report and the lists behind its figures both read them. */
export const reportedCases = ({ from, to }: Period, bind: BindParameter, withGrounds = true): string =>
  `(SELECT *, ${durationOf('waited')} AS duration
      FROM reported_cases(${bind(startOf(from))}, ${bind(addDaysTo(startOf(to), 1))}, ${bind(withGrounds ? STATED_GROUNDS : null)}))`;

/**
 * SQL for the rows in which the reported case `c` counts. It has one row in each table, with two exceptions: only a decision has a time,
 * and only a refusal has grounds, possibly several.
 */
export const REPORT_ROWS = `(
  SELECT * FROM (VALUES
    ('outcome', c.outcome), ('destination', coalesce(c.destination, 'unknown')), ('gender', coalesce(c.gender, 'unknown')),
    ('age', CASE WHEN c.age_band IN ('0-11', '12-15', '16-17') THEN 'under-18' ELSE coalesce(c.age_band, 'unknown') END),
    ('basis', coalesce(c.basis, 'unknown')), ('time', c.duration)) one (name, code) WHERE code IS NOT NULL
  UNION ALL SELECT 'ground', unnest(CASE WHEN c.grounds = '{}' THEN '{other}' ELSE c.grounds END) WHERE c.grounds IS NOT NULL)`;
