import type { Timings } from './timed-api.js';

const TARGETS = { p95Ms: 300, growth: 10, pageGrowth: 2 };
const WORST = 10;
/** Exports have no time limit. Like writes and figures, they may grow with the data. */
export const isExport = (name: string): boolean => /export|workbook|template|whole-file|decision-record$/.test(name);
/** The warning signs cover a month's evidence, and a proposed publisher shows its impact on every open return. */
const WHOLE = /^(?!GET)|statistics|figures|overview|counts|signs|\{publisherId\}/;

const p95Of = (times: readonly number[]): number => times.toSorted((a, b) => a - b)[Math.ceil(0.95 * times.length) - 1] ?? NaN;

/** Prints the worst operations by time and by growth, and returns whether all meet their targets. */
export function printRanking(usual: Timings, large: Timings): boolean {
  const rows = [...usual].map(([name, times]) => {
    const later = large.get(name) ?? [];
    // Other load only adds time, so the fastest call is the steadiest measure of cost.
    const [p95, from, to] = [p95Of(times), Math.min(...times), Math.min(...later)];
    const mayGrow = isExport(name) || WHOLE.test(name) ? TARGETS.growth : TARGETS.pageGrowth;
    const holds = (isExport(name) || p95 < TARGETS.p95Ms) && to / from <= mayGrow;
    const figures = `p95 ${p95.toFixed(0)} ms, fastest ${from.toFixed(0)} to ${to.toFixed(0)} ms, ${(to / from).toFixed(1)} times`;
    return { p95, growth: to / from, holds, line: `  ${name}: ${figures}${holds ? '' : ', MISSED'}` };
  });
  for (const [title, by] of [
    ['Slowest on the usual installation:', 'p95'],
    ['Largest growth at ten times the size:', 'growth'],
  ] as const) {
    const worst = rows.toSorted((a, b) => b[by] - a[by]).slice(0, WORST);
    console.log([title, ...worst.map(({ line }) => line)].join('\n'));
  }
  const missed = rows.filter(({ holds }) => !holds).map(({ line }) => line);
  console.log(
    [`${String(rows.length - missed.length)} of ${String(rows.length)} timed operations meet their targets`, ...missed].join('\n'),
  );
  return missed.length === 0;
}
