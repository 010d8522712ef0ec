import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { Card } from '../../shared/ui/card.js';
import { Disclosure } from '../../shared/ui/disclosure.js';
import { QueryErrors } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { useFiledAssessment } from '../assessment/assessment-view.js';
import type { WrittenPart } from '../assessment/assessment-view.js';
import { usePartTitle } from '../assessment/labels.js';
import { storedText } from '../assessment/part-edit.js';
import { PartContent } from '../assessment/signed-text.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { hasWritten } from '../case/written-records.js';
import { SafetyMeasures, useSafetyPlan } from '../safety-plan/safety-measures.js';
import { SeniorReviews } from '../senior-review/senior-reviews.js';

/** The assessor's views of a reported risk, in the order in which they are listed. */
const TONES = { accepted: 'danger', uncertain: 'waiting', 'not-accepted': 'neutral' } as const;
const credibilityOf = (part: WrittenPart) =>
  (Object.keys(TONES) as (keyof typeof TONES)[]).find((each) => each === storedText(part, 'credibility'));
const rankOf = (part: WrittenPart): number => [...Object.keys(TONES), undefined].indexOf(credibilityOf(part));

/** A closed line previews the first of these fields that its part has. */
const PREVIEWED = ['onReturn', 'history', 'reasons', 'place', 'risks', 'reported'];

function MeasuresFor({ caseRef, risk }: { readonly caseRef: string; readonly risk: string }) {
  const { t } = useTranslation('safety-plan');
  if (useSafetyPlan(caseRef).data?.plan?.measures.some((measure) => measure.risk === risk) !== true) return null;
  return (
    <>
      <h3>{t('title')}</h3>
      <SafetyMeasures caseRef={caseRef} risk={risk} />
    </>
  );
}

/** The whole safety plan, if a measure stands under no finding or the plan needs attention. */
function SafetyPlanLine({ caseRef, parts }: { readonly caseRef: string; readonly parts: readonly WrittenPart[] }) {
  const { t } = useTranslation('safety-plan');
  const found = useSafetyPlan(caseRef);
  const { measures = [], outcome } = found.data?.plan ?? {};
  const lack = measures.some(({ isInPlace }) => isInPlace === false) ? 'missing' : undefined;
  const danger = outcome === 'adverse' ? 'outcome.adverse' : lack;
  const isShownAbove = measures.every(({ risk }) => risk !== null && parts.some((part) => part.risk === risk));
  if (danger === undefined && isShownAbove) return <QueryErrors queries={[found]} />;
  return (
    <Disclosure title={t('title')} status={danger && <StatusBadge tone="danger">{t(danger)}</StatusBadge>}>
      <SafetyMeasures caseRef={caseRef} />
    </Disclosure>
  );
}

function PartLine({ planned, part }: { readonly planned: PlannedReturn; readonly part: WrittenPart }) {
  const { t } = useTranslation('assessment');
  const titleOf = usePartTitle(planned);
  const credibility = credibilityOf(part);
  const status =
    part.status === 'readable' ? (
      credibility && <StatusBadge tone={TONES[credibility]}>{t(`choice.${credibility}`)}</StatusBadge>
    ) : (
      <StatusBadge tone="neutral">{t(part.status)}</StatusBadge>
    );
  const preview = PREVIEWED.map((field) => storedText(part, field)).find((text) => text !== '');
  // Sensitive disclosures appear only when the reader opens them.
  const isPreviewed = preview !== undefined && part.kind !== 'disclosures';
  return (
    <Disclosure title={titleOf(part)} status={status} preview={isPreviewed ? preview : undefined}>
      <PartContent part={part} />
      {part.status !== 'readable' && part.sources.length === 0 && <Text size="sm">{t('nothing-to-read')}</Text>}
      {hasWritten(planned, 'EV-02') && part.risk !== null && <MeasuresFor caseRef={planned.caseRef} risk={part.risk} />}
    </Disclosure>
  );
}

/** One line for each of the assessor's findings, accepted risks first, then the safety plan and the senior officer's review. */
export function SignedFindings({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['assessment', 'risk-review', 'case']);
  const { nameOf } = useFacts();
  const { caseRef, evidence } = planned;
  const found = useFiledAssessment(planned);
  // A readable conclusion stands at the top of the page.
  const parts = found.data?.signed?.parts.filter(({ kind, status }) => kind !== 'conclusion' || status !== 'readable') ?? [];
  const hasPlan = hasWritten(planned, 'EV-02');
  const hasNote = hasWritten(planned, 'EV-34');
  const isNoteAdverse = evidence.some(({ kind, outcome, counts }) => kind === 'EV-34' && outcome === 'adverse' && counts);
  return (
    <>
      <QueryErrors queries={[found]} />
      {!found.isLoading && (parts.length > 0 || hasPlan || hasNote) && (
        <Card id="findings" title={t('risk-review:findings')}>
          {parts.some(({ status }) => status === 'withheld') && <SideNote>{t('withheld.explained')}</SideNote>}
          <div>
            {parts
              .toSorted((a, b) => rankOf(a) - rankOf(b))
              .map((part, index) => (
                <PartLine key={index} planned={planned} part={part} />
              ))}
            {hasPlan && <SafetyPlanLine caseRef={caseRef} parts={parts} />}
            {hasNote && (
              <Disclosure
                title={nameOf('EV-34')}
                status={isNoteAdverse && <StatusBadge tone="danger">{t('case:documents.against')}</StatusBadge>}
              >
                <SeniorReviews caseRef={caseRef} />
              </Disclosure>
            )}
          </div>
        </Card>
      )}
    </>
  );
}
