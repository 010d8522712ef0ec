/**
 * Rewords the causes of a suspension. There, G-11 means that a check failed, never that one is outstanding.
 * The failed check's safeguard follows it, and SG-23 stands for a withdrawn consent.
 */
export function withFailedCheck(causes: readonly string[]): readonly string[] {
  const index = causes.indexOf('G-11');
  if (index === -1) return causes;
  const others = causes.filter((code) => code !== 'G-11');
  if (causes.includes('look-failed')) return others;
  return causes[index + 1] === 'SG-23' ? ['wish-withdrawn', ...others.filter((code) => code !== 'SG-23')] : ['check-failed', ...others];
}
