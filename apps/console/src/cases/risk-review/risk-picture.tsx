import { Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { SideNote } from '../../shared/ui/notes.js';
import { showsAssessmentProgress } from '../case/assessment.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useSafeguardReasons } from '../case/safeguard-reasons.js';
import { DestinationRisks } from './destination-risks.js';
import { Level } from './level.js';
import { RiskFactors } from './risk-factors.js';

interface TermProps {
  readonly id: string;
  readonly title: string;
  readonly level: string | null;
  readonly children: ReactNode;
}

function Term({ id, title, level, children }: TermProps) {
  return (
    <section aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      <Level level={level} />
      {children}
    </section>
  );
}

/** Shows the person's and the destination's levels with their causes, and the overall level that they give. */
export function RiskPicture({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['risk-review', 'facts', 'case-page']);
  const { review } = planned;
  const reasons = useSafeguardReasons(planned).data;
  if (review === null) return null;
  const isAssessed = !showsAssessmentProgress(planned);
  return (
    <div className="card risk-picture">
      <Term id="individual-level" title={t('facts:individual')} level={isAssessed ? review.individualLevel : null}>
        {reasons !== undefined && <RiskFactors factors={reasons.factors} isAssessed={isAssessed} />}
      </Term>
      <Term id="destination-level" title={t('case-page:level.destination')} level={review.destinationLevel}>
        {reasons !== undefined && <DestinationRisks destination={reasons.destination} />}
      </Term>
      <Term id="overall-level" title={t('facts:overall')} level={isAssessed ? review.overallLevel : null}>
        <Text size="sm">{t('overall.explained')}</Text>
        <SideNote size="xs">{t('overall.calculated')}</SideNote>
      </Term>
    </div>
  );
}
