import type { OpenSafeguard } from '../case/planned-return.js';

type Open = Pick<OpenSafeguard, 'code' | 'title' | 'bar' | 'standing' | 'awaits'>;

/**
 * What a letter may give as grounds, out of the safeguards in `codes` and the reported `concerns`. A safeguard that is merely open is
 * left out: its title would read as a finding.
 */
export function letterGrounds(openSafeguards: readonly Open[], codes: readonly string[], concerns: readonly string[]) {
  const open = openSafeguards.filter(({ code }) => codes.includes(code));
  const prohibiting = open.filter(({ bar }) => bar === 'adverse');
  const adverse = open.filter(({ bar, standing }) => bar === null && standing === 'adverse');
  const isOfSupport = ({ code, awaits }: Open): boolean => code === 'SG-34' || awaits.length > 0;
  const isHarmTheBar = prohibiting.some(({ code }) => code === 'SG-01');
  return {
    prohibiting,
    // Beside an adverse bar, a pending one no longer matters.
    awaited: prohibiting.length > 0 ? [] : open.filter(({ bar }) => bar === 'pending'),
    findings: adverse.filter((each) => !isOfSupport(each)),
    isSupportDeclined: adverse.some(isOfSupport),
    risks: concerns.filter((fact) => !(isHarmTheBar && fact === 'realRiskOfHarm')),
  };
}
