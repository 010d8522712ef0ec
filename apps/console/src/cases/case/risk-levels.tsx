import { useTranslation } from 'react-i18next';
import { showsAssessmentProgress } from './assessment.js';
import { SummaryRow } from './fact-summary.js';
import type { PlannedReturn } from './planned-return.js';

/** Shows the latest review's risk levels. The individual level is hidden during the assessment, when it mostly reflects unknown facts. */
export function RiskLevels({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case-page', 'facts', 'terms']);
  const { review } = planned;
  if (review === null) return null;
  const level = (value: string): string => t(`terms:level.${value as 'high'}`);
  const assessed = (value: string): string => (showsAssessmentProgress(planned) ? t('level.pending') : level(value));
  return (
    <dl className="case-summary">
      <SummaryRow name={t('facts:individual')}>{assessed(review.individualLevel)}</SummaryRow>
      <SummaryRow name={t('level.destination')}>{level(review.destinationLevel)}</SummaryRow>
      <SummaryRow name={t('facts:overall')}>{assessed(review.overallLevel)}</SummaryRow>
    </dl>
  );
}
