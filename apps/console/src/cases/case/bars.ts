import { useTranslation } from 'react-i18next';
import { comma } from '../../shared/ui/format.js';
import { useTitles } from '../../shared/ui/titles.js';
import { BEFORE_DEPARTURE } from './planned-return.js';
import type { OpenSafeguard, PlannedReturn } from './planned-return.js';

type Case = Pick<PlannedReturn, 'state' | 'openSafeguards'>;

export const outcomePath = (caseRef: string): string => `/returns/${caseRef}/outcome`;

/** The stated legal bars of a return that is still planned, adverse ones first. */
export const barsOf = ({ state, openSafeguards }: Case): readonly OpenSafeguard[] =>
  BEFORE_DEPARTURE.has(state) ? openSafeguards.filter(({ bar }) => bar !== null) : [];

export const isProhibited = (planned: Case): boolean => barsOf(planned).some(({ bar }) => bar === 'adverse');

/** A bar of a national overlay has no wording of its own, and keeps its title. */
export function useBarWords() {
  const { t } = useTranslation('case-page');
  const titleOf = useTitles();
  /** Why an adverse bar prohibits the return, or what a pending one awaits. */
  const groundOf = ({ bar, code, title }: OpenSafeguard): string =>
    t(`bar.${bar ?? 'pending'}.${code}`, { defaultValue: titleOf(code, title) });
  /** All of these bars in one sentence. Beside an adverse bar, a pending one no longer matters. */
  const sentenceOf = (bars: readonly OpenSafeguard[]): string => {
    const adverse = bars.filter(({ bar }) => bar === 'adverse');
    const grounds = (adverse.length > 0 ? adverse : bars).map(groundOf).join(comma());
    return t(adverse.length > 0 ? 'bar.prohibited' : 'bar.waits', { grounds });
  };
  return { groundOf, sentenceOf };
}
