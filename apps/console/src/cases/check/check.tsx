import { Alert } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation, useParams } from 'wouter';
import { useFormat } from '../../shared/ui/format.js';
import { Loading } from '../../shared/ui/loading.js';
import { Card } from '../../shared/ui/card.js';
import { SideNote } from '../../shared/ui/notes.js';
import { SafetyAnswer, SupportAnswer, TabLink } from '../case-page/answers.js';
import { CaseFrame } from '../case-page/case-frame.js';
import { WithReadRevision } from '../case/with-read-revision.js';
import { listedSafeguards, showsAssessmentProgress } from '../case/assessment.js';
import { BarNotice } from '../case/bar-notice.js';
import { barsOf } from '../case/bars.js';
import { CallOutcome } from '../call/call-outcome.js';
import { SuspendedBecause, useTurn } from '../case/case-verdict.js';
import { DecisionPanel } from '../case/decision.js';
import { FactSummary, SummaryRow } from '../case/fact-summary.js';
import { FitnessConditions } from '../case/issuer-remarks.js';
import { BEFORE_DEPARTURE } from '../case/planned-return.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { LiftedStops } from '../case/stop-summary.js';
import { Warnings } from '../case/warnings.js';
import { hasWritten } from '../case/written-records.js';
import { TravelDates } from '../journey/travel-dates.js';
import { SeriousIncidents } from '../missions/serious-incidents.js';
import { Level } from '../risk-review/level.js';
import { companionsOf, travellersOf, useTravellerLabel } from '../travellers/who-travels.js';
import { ChangedValues } from './changed-values.js';
import { DroppedFacts } from './dropped-facts.js';
import { EvidenceTable } from './evidence-table.js';

const WrittenReasons = lazy(() => import('./written-reasons.js'));

const SITUATION = [
  ...(['returnBasis', 'consentStatus', 'identificationStatus', 'ageBand', 'gender', 'nationalities'] as const),
  ...(['asylumStatus', 'detained', 'interimMeasure', 'travelFitness'] as const),
];
const FINDINGS = ['realRiskOfHarm', 'traffickersAtDestination', 'threatsReceived', 'coercionSigns'] as const;
/** Transit countries are shown only if any were entered, because a direct journey leaves them blank. */
const DESTINATION = ['destinationCountry', 'destinationRegion', 'transitCountries', 'destinationAdmission'] as const;

function Summary({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['case-page', 'case', 'facts', 'officer', 'travellers']);
  const format = useFormat();
  const travellerLabel = useTravellerLabel(travellersOf(planned));
  const { travelWindow, review, facts } = planned;
  const companions = companionsOf(planned).map(travellerLabel).join(' · ');
  return (
    <>
      <div className="cards answers">
        <SafetyAnswer planned={planned}>
          {review !== null && (
            <SideNote>
              {t('officer:safeguards.title', { count: listedSafeguards(planned).length })} ·{' '}
              {t('case:safeguards.rest', { satisfied: review.satisfied.length, notApplicable: review.notApplicable.length })}
            </SideNote>
          )}
        </SafetyAnswer>
        <SupportAnswer planned={planned} />
      </div>
      {['EV-01', 'EV-02', 'EV-34'].some((kind) => hasWritten(planned, kind)) && (
        <Suspense fallback={<Loading />}>
          <WrittenReasons planned={planned} />
        </Suspense>
      )}
      <Card title={t('check.situation')} aside={<TabLink planned={planned} tab="overview" />}>
        <FactSummary planned={planned} facts={[...SITUATION, ...FINDINGS]}>
          <SummaryRow name={t('travellers:title')}>
            {companions || (facts['dependentChildren'] === 'no' ? t('check.alone') : <em>{t('officer:unknown')}</em>)}
          </SummaryRow>
          {review !== null && (
            <SummaryRow name={t('facts:overall')}>
              <Level level={showsAssessmentProgress(planned) ? null : review.overallLevel} />
            </SummaryRow>
          )}
        </FactSummary>
      </Card>
      <Card title={t('facts:destinationCountry')} aside={<TabLink planned={planned} tab="decision" />}>
        <FactSummary planned={planned} facts={DESTINATION.filter((fact) => fact !== 'transitCountries' || fact in planned.facts)}>
          <SummaryRow name={t('facts:travelWindow')}>
            {travelWindow === null ? <em>{t('officer:unknown')}</em> : format.days(travelWindow.earliest, travelWindow.latest)}
          </SummaryRow>
        </FactSummary>
        {BEFORE_DEPARTURE.has(planned.state) && barsOf(planned).length === 0 && <TravelDates planned={planned} />}
      </Card>
      <Card title={t('case:documents.title')} aside={<TabLink planned={planned} tab="documents" />}>
        <EvidenceTable planned={planned} />
      </Card>
    </>
  );
}

/** While only a partner's reply is missing, the form offers nothing but a refusal, which the officer should not feel led to. */
function AwaitedSupport({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case-page');
  if (useTurn(planned).turn.about !== 'support') return null;
  return (
    <Alert color="blue" role="note">
      {t('check.support-awaited')} <TabLink planned={planned} tab="support" />
    </Alert>
  );
}

/** Shows everything that a decision relies on, followed by the only form that approves or refuses a return. */
export function Screen() {
  const { t } = useTranslation(['case-page', 'case']);
  const { caseRef = '' } = useParams();
  const [, navigate] = useLocation();
  // The link to the decision document appears before the signature's last request ends. A user who has followed it stays there.
  const returnToCase = (): void => {
    if (location.pathname.endsWith('/check')) navigate(`/returns/${caseRef}`);
  };
  return (
    <CaseFrame caseRef={caseRef} title={t('check.title', { reference: caseNumberOf(caseRef) })}>
      {(current) => (
        <WithReadRevision planned={current}>
          {(planned) => (
            <>
              <BarNotice planned={planned} />
              <SuspendedBecause planned={planned} />
              <ChangedValues planned={planned} />
              <Warnings planned={current} />
              <FitnessConditions planned={planned} />
              <div className="cards stacked">
                <DroppedFacts caseRef={caseRef} />
                <LiftedStops planned={planned} />
                <SeriousIncidents caseRef={caseRef} />
                <Suspense>
                  <CallOutcome caseRef={caseRef} />
                </Suspense>
              </div>
              <Summary planned={planned} />
              <Card id="decision" title={t('case:decision.title')}>
                <AwaitedSupport planned={planned} />
                <DecisionPanel planned={planned} onDone={returnToCase} />
              </Card>
            </>
          )}
        </WithReadRevision>
      )}
    </CaseFrame>
  );
}
