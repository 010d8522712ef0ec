import { useTranslation } from 'react-i18next';
import { useTitles } from '../../shared/ui/titles.js';
import { isReportedRisk } from './assessment.js';
import type { OpenSafeguard, PlannedReturn } from './planned-return.js';
import { useSafeguardReasons } from './safeguard-reasons.js';

/**
 * The section in which an open safeguard is listed. The review treats a reported risk as `unanswered` until its safety measures are on
 * file. `basis` holds the safeguards that apply only until the return is confirmed as voluntary.
 */
export type SafeguardGroup = 'bars' | 'adverse' | 'reported' | 'missing' | 'basis';

/** Describes an open safeguard by the reason it is open, because the title by itself would look like a finding. */
export function useSafeguardStatus(planned: PlannedReturn) {
  const { t } = useTranslation(['case-page', 'terms']);
  const titleOf = useTitles();
  const mayBeReported = planned.openSafeguards.some(({ standing, code }) => standing !== 'adverse' && code !== 'SG-34');
  const reasons = useSafeguardReasons(planned, mayBeReported).data?.safeguards;
  const groupOf = ({ code, bar, standing }: OpenSafeguard): SafeguardGroup => {
    if (bar !== null) return 'bars';
    if (standing === 'adverse') return 'adverse';
    const reviewed = reasons?.find((each) => each.code === code);
    if (reviewed?.awaitsBasis === true) return 'basis';
    return reviewed?.because.some(isReportedRisk) === true ? 'reported' : 'missing';
  };
  /** Returns a short status to show beside the title. */
  const statusOf = (open: OpenSafeguard): string => {
    if (open.bar !== null) return t(`open.bar-${open.bar}`);
    if (open.awaits.length > 0 || open.code === 'SG-34') return t(open.standing === 'adverse' ? 'open.declined' : 'open.partner');
    return groupOf(open) === 'reported' ? t('open.reported') : t(`terms:standing.${open.standing as 'pending'}`);
  };
  const isAssessmentAdverse = planned.evidence.some(({ kind, outcome, counts }) => counts && kind === 'EV-01' && outcome === 'adverse');
  /** Title and status in one line. */
  const lineOf = (open: OpenSafeguard): string => {
    if (open.code === 'SG-34') return statusOf(open);
    if (open.code === 'SG-02' && open.standing === 'adverse' && isAssessmentAdverse) return t('open.assessment-adverse');
    return t('open.line', { title: titleOf(open.code, open.title), status: statusOf(open) });
  };
  return { groupOf, statusOf, lineOf };
}
