import type { OpenSafeguard } from '../case/planned-return.js';

type Open = Pick<OpenSafeguard, 'code' | 'title' | 'bar' | 'standing' | 'awaits'>;

/**
 * Selects the grounds that a letter may state, from the safeguards in `codes` and the reported `concerns`. A safeguard that is merely open
 * is left out, because its title would read as a finding.
 */
export function letterGrounds(openSafeguards: readonly Open[], codes: readonly string[], concerns: readonly string[]) {
  const open = openSafeguards.filter(({ code }) => codes.includes(code));
  const prohibiting = open.filter(({ bar }) => bar === 'adverse');
  const adverse = open.filter(({ bar, standing }) => bar === null && standing === 'adverse');
  const concernsSupport = ({ code, awaits }: Open): boolean => code === 'SG-34' || awaits.length > 0;
  const isHarmTheBar = prohibiting.some(({ code }) => code === 'SG-01');
  return {
    prohibiting,
    // Pending bars are left out if any bar is adverse.
    awaited: prohibiting.length > 0 ? [] : open.filter(({ bar }) => bar === 'pending'),
    findings: adverse.filter((each) => !concernsSupport(each)),
    isSupportDeclined: adverse.some(concernsSupport),
    risks: concerns.filter((fact) => !(isHarmTheBar && fact === 'realRiskOfHarm')),
  };
}
