/**
 * Rewords the causes of a suspension. As a cause, G-11 means that a pre-departure check failed, never that a check is outstanding. The next
 * code is the failed check's safeguard, where SG-23 means withdrawn consent.
 */
export function withFailedCheck(causes: readonly string[]): readonly string[] {
  const index = causes.indexOf('G-11');
  if (index === -1) return causes;
  const others = causes.filter((code) => code !== 'G-11');
  if (causes.includes('look-failed')) return others;
  return causes[index + 1] === 'SG-23' ? ['wish-withdrawn', ...others.filter((code) => code !== 'SG-23')] : ['check-failed', ...others];
}
