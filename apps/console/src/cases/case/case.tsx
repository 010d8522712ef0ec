import { Alert, Anchor, Button, Group, Title } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import { ReviewsOnDemand } from '../history/reviews-on-demand.js';
import { Departure } from '../journey/departure.js';
import { WhoItIs } from '../oversight/client-file.js';
import { ConsentsOnDemand } from '../oversight/consents.js';
import { SupplyDocuments } from '../samples/supply-documents.js';
import { Representatives } from '../beside/representatives.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { CaseVerdict } from './case-verdict.js';
import { Decision } from './decision.js';
import { Documents } from './documents.js';
import { Draft } from './draft.js';
import { LinkedCases } from './linked-cases.js';
import { Facts } from './facts.js';
import { FileNumbers } from './file-numbers.js';
import { Headline } from './headline.js';
import { Hints } from './hints.js';
import { UnsentAnswers } from './unsent-answers.js';
import { Objections } from './objections.js';
import { OtherActions } from './other-actions.js';
import type { PlannedReturn } from './planned-return.js';
import { Questions } from './questions.js';
import { useHistoryAsNewAs } from './read-marks.js';
import { ChangedMeanwhile, useReadRevision } from './read-revision.js';
import { Responsible } from './responsible.js';
import { Safeguards } from './safeguards.js';
import { Steps } from './steps.js';
import { Stop } from './stop.js';
import { Support } from './support.js';
import { Timeline } from './timeline.js';
import { FailedUploads } from './failed-uploads.js';
import { WaitingForAnalyst } from './waiting-for-analyst.js';

const Travellers = lazy(() => import('../travellers/travellers.js'));
const CorrectIdentity = lazy(() => import('../travellers/correct-identity.js'));

const REVIEWED_WITHIN_MS = 1_500;

interface SubmittedProps {
  readonly planned: PlannedReturn;
  readonly onHandedOver: (to: string) => void;
}

/** Everything about a submitted return. Its forms act on the revision that was read, not on one that came a second ago. */
function Submitted({ planned: current, onHandedOver }: SubmittedProps) {
  const { t } = useTranslation(['case', 'officer']);
  const { read, readOn } = useReadRevision(current);
  const planned = { ...current, revision: read };
  const { caseRef } = planned;
  useHistoryAsNewAs(caseRef, current.marks);
  return (
    <>
      {current.revision > read && <ChangedMeanwhile planned={current} read={read} readOn={readOn} />}
      <WaitingForAnalyst planned={planned} />
      <CaseVerdict planned={planned} />
      <Steps planned={planned} />
      <LinkedCases planned={planned} />
      <Objections planned={planned} />
      <Safeguards planned={planned} />
      <UnsentAnswers planned={planned} />
      <Hints planned={planned} />
      <Questions planned={planned} />
      <Facts planned={planned} />
      <Suspense>
        <Travellers planned={planned} />
      </Suspense>
      <Support planned={planned} />
      <Decision planned={planned} />
      <Departure planned={planned} />
      <SupplyDocuments planned={planned} />
      <Documents planned={planned} />
      <ConsentsOnDemand planned={planned} />
      <Responsible planned={planned} onHandedOver={onHandedOver} />
      <FileNumbers planned={planned} />
      <section aria-labelledby="who-it-is">
        <Title order={2} id="who-it-is" mb="xs">
          {t('officer:register.person')}
        </Title>
        <WhoItIs
          planned={planned}
          actsOn={(personRef, known) => (
            <Suspense>
              <CorrectIdentity planned={planned} personRef={personRef} known={known} />
            </Suspense>
          )}
        />
      </section>
      <Representatives caseRef={caseRef} />
      <Timeline caseRef={caseRef} />
      <Group>
        <ReviewsOnDemand caseRef={caseRef} />
        <Button variant="default" component={Link} href={`/returns/${caseRef}/report`}>
          {t('report.open')}
        </Button>
      </Group>
      <OtherActions planned={planned} />
      <Stop planned={planned} />
    </>
  );
}

/** One return: whether the person may be returned, what stands in the way, who does what by when, and every way to do it. */
export function Screen() {
  const { t } = useTranslation(['case', 'officer']);
  const { caseRef = '' } = useParams();
  const found = api.useQuery(
    'get',
    '/api/returns/{caseRef}',
    { params: { path: { caseRef } } },
    // A review takes a second, and one that ends as the last did is no news to anybody else.
    { refetchInterval: ({ state: { data } }) => (data?.state === 'under-review' ? REVIEWED_WITHIN_MS : false) },
  );
  const [handedTo, sayHandedTo] = useState<string>();
  const title = t('officer:case.title', { reference: caseRef.slice(-8) });
  if (handedTo !== undefined)
    return (
      <Page key="handed-over" title={title}>
        <Alert color="green" role="status" title={t('hand-over.done', { to: handedTo })}>
          {t('hand-over.gone')}
        </Alert>
        <Anchor component={Link} href="/returns">
          {t('officer:menu.worklist')}
        </Anchor>
      </Page>
    );
  return (
    <Page title={title}>
      <Loaded query={found}>
        {(planned) => (
          <>
            <Headline planned={planned} />
            <FailedUploads caseRef={caseRef} />
            {planned.state === 'draft' ? (
              <>
                <CaseVerdict planned={planned} />
                <Draft planned={planned} refetch={found.refetch} />
              </>
            ) : (
              <Submitted planned={planned} onHandedOver={sayHandedTo} />
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}
