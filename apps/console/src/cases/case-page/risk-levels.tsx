import { useTranslation } from 'react-i18next';
import { SideNote } from '../../shared/ui/notes.js';
import { showsAssessmentProgress } from '../case/assessment.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { Level } from '../risk-review/level.js';

/** Shows the latest review's risk levels. The individual level is hidden during the assessment, when it mostly reflects unknown facts. */
export function RiskLevels({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['officer', 'facts', 'case-page']);
  const { review } = planned;
  if (review === null) return null;
  return (
    <div>
      <SideNote size="xs">{t('case-page:safety.levels')}</SideNote>
      <dl className="answer-levels">
        <dt>{t('officer:register.person')}</dt>
        <dd>
          <Level level={showsAssessmentProgress(planned) ? null : review.individualLevel} />
        </dd>
        <dt>{t('facts:destinationCountry')}</dt>
        <dd>
          <Level level={review.destinationLevel} />
        </dd>
      </dl>
    </div>
  );
}
