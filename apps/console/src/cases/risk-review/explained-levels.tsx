import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { showsAssessmentProgress } from '../case/assessment.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { RiskLevels } from '../case/risk-levels.js';
import { useSafeguardReasons } from '../case/safeguard-reasons.js';
import { DestinationLevel } from './destination-level.js';
import { IndividualLevel } from './individual-level.js';
import { Level } from './level-card.js';

/** Shows the person's risk level and then the destination's, each with its causes. Without the causes, it shows the levels alone. */
export default function ExplainedLevels({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['risk-review', 'facts']);
  const { review } = planned;
  const reasons = useSafeguardReasons(planned).data;
  if (review === null || reasons === undefined) return <RiskLevels planned={planned} />;
  const assessed = (level: string): string | null => (showsAssessmentProgress(planned) ? null : level);
  return (
    <>
      <div className="case-cards">
        <IndividualLevel level={assessed(review.individualLevel)} factors={reasons.factors} />
        <DestinationLevel level={review.destinationLevel} destination={reasons.destination} />
      </div>
      <Text size="sm">
        <strong>{t('facts:overall')}</strong> <Level level={assessed(review.overallLevel)} /> {t('overall.explained')}
      </Text>
    </>
  );
}
