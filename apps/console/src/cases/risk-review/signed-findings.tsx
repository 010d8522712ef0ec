import { Anchor, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { useFacts } from '../../shared/facts/facts.js';
import { QueryErrors } from '../../shared/ui/loading.js';
import { assessmentPath, useFiledAssessment } from '../assessment/assessment-view.js';
import type { Assessment, SignedAssessment } from '../assessment/assessment-view.js';
import { SignedBy, SignedParts, SinceSigning } from '../assessment/signed-text.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { hasWritten } from '../case/written-records.js';
import { SafetyMeasures, useSafetyPlan } from '../safety-plan/safety-measures.js';
import { SeniorReviews } from '../senior-review/senior-reviews.js';

function MeasuresFor({ caseRef, risk }: { readonly caseRef: string; readonly risk: string }) {
  const { t } = useTranslation('safety-plan');
  if (useSafetyPlan(caseRef).data?.plan?.measures.some((measure) => measure.risk === risk) !== true) return null;
  return (
    <>
      <Text size="sm" c="dimmed" mt="sm">
        {t('title')}
      </Text>
      <SafetyMeasures caseRef={caseRef} risk={risk} />
    </>
  );
}

/** Lists the measures that stand under no finding: all of them, if no finding is shown. */
function OtherMeasures({ caseRef, shownRisks }: { readonly caseRef: string; readonly shownRisks: readonly string[] }) {
  const { t } = useTranslation('safety-plan');
  const { nameOf } = useFacts();
  const measures = useSafetyPlan(caseRef).data?.plan?.measures;
  const others = [...new Set(measures?.map(({ risk }) => risk))].filter((risk) => risk === null || !shownRisks.includes(risk));
  if (measures !== undefined && others.length === 0) return null;
  return (
    <section aria-labelledby="safety-measures">
      <Title order={2} id="safety-measures" mb="xs">
        {t('title')}
      </Title>
      {shownRisks.length === 0 || measures === undefined || others.includes(null) ? (
        <SafetyMeasures caseRef={caseRef} />
      ) : (
        others.map(String).map((risk) => (
          <div key={risk}>
            <Text fw={600}>{risk === 'other' ? t('risk.other') : nameOf(risk)}</Text>
            <SafetyMeasures caseRef={caseRef} risk={risk} />
          </div>
        ))
      )}
    </section>
  );
}

interface FindingsProps {
  readonly planned: PlannedReturn;
  readonly assessment: Assessment;
  readonly signed: SignedAssessment;
  readonly hasPlan: boolean;
}

function Findings({ planned, assessment, signed, hasPlan }: FindingsProps) {
  const { t } = useTranslation('assessment');
  const { caseRef } = planned;
  // `SignedConclusion` shows these parts, and the signature, at the top of the page.
  const above = signed.parts.filter(({ kind, status }) => (kind === 'account' || kind === 'conclusion') && status === 'readable');
  const parts = signed.parts.filter((part) => !above.includes(part));
  if (parts.length === 0) return null;
  return (
    <section aria-labelledby="signed-findings">
      <div className="case-card-head">
        <Title order={2} id="signed-findings">
          {t('findings')}
        </Title>
        <Anchor component={Link} href={assessmentPath(caseRef)} size="sm">
          {t('read')}
        </Anchor>
      </div>
      <Stack gap="sm" maw={820}>
        {above.length === 0 && <SignedBy signed={signed} />}
        {above.length === 0 && <SinceSigning planned={planned} assessment={assessment} />}
        <SignedParts
          planned={planned}
          parts={parts}
          order={3}
          below={({ risk }) => hasPlan && risk !== null && <MeasuresFor caseRef={caseRef} risk={risk} />}
        />
      </Stack>
    </section>
  );
}

/** The assessor's findings with their citations and safety measures, and the senior officer's review. */
export default function SignedFindings({ planned }: { readonly planned: PlannedReturn }) {
  const { caseRef } = planned;
  const found = useFiledAssessment(planned);
  const assessment = found.data;
  const hasPlan = hasWritten(planned, 'EV-02');
  return (
    <>
      <QueryErrors queries={[found]} />
      {assessment?.signed != null && <Findings {...{ planned, assessment, hasPlan }} signed={assessment.signed} />}
      {hasPlan && !found.isLoading && (
        <OtherMeasures caseRef={caseRef} shownRisks={assessment?.signed?.parts.flatMap(({ risk }) => risk ?? []) ?? []} />
      )}
      {hasWritten(planned, 'EV-34') && <SeniorReviews caseRef={caseRef} />}
    </>
  );
}
