import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { ReviewsOnDemand } from '../history/reviews-on-demand.js';
import { CaseVerdict } from '../case/case-verdict.js';
import { Headline } from '../case/headline.js';
import { hasEnded, OVER } from '../case/planned-return.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { Safeguards } from '../case/safeguards.js';
import { Stop } from '../case/stop.js';
import { Support } from '../case/support.js';
import { FailedUploads } from '../case/failed-uploads.js';
import { Timeline } from '../case/timeline.js';
import { Documents } from '../samples/documents.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { IdentityAccess } from './identity-access.js';
import { ClientFile } from './client-file.js';
import { Consents } from './consents.js';
import { Decided } from './decided.js';
import { PreDepartureConsent } from './pre-departure-consent.js';
import { Objection } from './objection.js';
import { OwnObjections } from './own-objections.js';
import { WithdrawalStatement } from './withdrawal-statement.js';
import { Reasoning } from './reasoning.js';
import { RetractAction } from './retraction.js';

const Findings = lazy(() => import('./findings.js'));
const Journeys = lazy(() => import('./journeys.js'));
const EvidenceRecords = lazy(() => import('./evidence-records.js'));
const ServiceChoice = lazy(() => import('../support/service-choice.js'));

const MAY_OBJECT = new Set(['monitor', 'representative', 'guardian']);
const MAY_STOP = new Set(['monitor', 'representative', 'guardian', 'counsellor']);
/** Who stands by the person: speaks for them, and knows who they are. */
const STANDS_BY = new Set(['representative', 'guardian', 'counsellor']);
const READS_FILE = new Set(['representative', 'guardian']);

/** Who establishes something of the person themselves. */
const FINDS = new Set([...STANDS_BY, 'identifier']);
const WHILE_REVIEWED_MS = 2_000;
/** Of somebody on the way an objection is refused and calls nobody: a stop does. */
const isContestable = ({ state }: PlannedReturn): boolean => state === 'refused' || !OVER.has(state);

/** Who is shown no name, and may need it when somebody is in danger. */
const SEES_NO_NAME = new Set(['monitor', 'identifier']);

/** The case as its authority sees it, without a name. What holds it up comes first: whoever needs it has no time to look for it. */
export function Screen() {
  const { t } = useTranslation(['officer', 'case', 'oversight']);
  const { caseRef = '' } = useParams();
  const { roles } = useMe();
  const standsBy = roles.some((role) => STANDS_BY.has(role));
  const finds = roles.some((role) => FINDS.has(role));
  const readsFile = roles.some((role) => READS_FILE.has(role));
  // The form of a telling that was taken back must not go on saying that the time runs.
  const [takenBack, setTakenBack] = useState<string>();
  const found = api.useQuery(
    'get',
    '/api/returns/{caseRef}',
    { params: { path: { caseRef } } },
    // What they said is judged in a moment, and a review that ends as the last did is no news to anybody else.
    { refetchInterval: ({ state: { data } }) => (data?.state === 'under-review' ? WHILE_REVIEWED_MS : false) },
  );
  return (
    <Page title={t('case.title', { reference: caseRef.slice(-8) })}>
      <Loaded query={found}>
        {(planned) => (
          <>
            <Headline planned={planned} />
            <FailedUploads caseRef={caseRef} />
            <CaseVerdict planned={planned} />
            <div className="acts">
              {roles.some((role) => MAY_OBJECT.has(role)) && isContestable(planned) && (
                <Objection planned={planned} onDone={() => void found.refetch()} />
              )}
              {roles.some((role) => MAY_STOP.has(role)) && <Stop planned={planned} />}
              {standsBy && <WithdrawalStatement planned={planned} />}
            </div>
            <Suspense>
              {(readsFile || roles.includes('monitor')) && <Journeys key={caseRef} caseRef={caseRef} readsFile={readsFile} />}
            </Suspense>
            <OwnObjections planned={planned} />
            {standsBy && <Decided key={takenBack} planned={planned} readsFile={readsFile} />}
            <Safeguards planned={planned} />
            {roles.includes('monitor') && <Reasoning planned={planned} />}
            <Support planned={planned} />
            {roles.includes('monitor') && <Documents planned={planned} />}
            <Suspense>{finds && <EvidenceRecords planned={planned} readsFile={readsFile} isOver={hasEnded(planned.state)} />}</Suspense>
            {finds && !hasEnded(planned.state) && (
              <Suspense>
                <Findings key={caseRef} planned={planned} />
              </Suspense>
            )}
            <Suspense>{roles.includes('counsellor') && <PreDepartureConsent planned={planned} />}</Suspense>
            {standsBy && planned.state !== 'closed' && (
              <Suspense>
                <ServiceChoice planned={planned} />
              </Suspense>
            )}
            {standsBy && <Consents planned={planned} />}
            {standsBy && <ClientFile planned={planned} />}
            {roles.includes('monitor') && <ReviewsOnDemand caseRef={caseRef} />}
            {roles.some((role) => SEES_NO_NAME.has(role)) && <IdentityAccess planned={planned} />}
            <Timeline
              caseRef={caseRef}
              // An objection is taken back above, where it stands.
              takeBack={({ id, kind }) =>
                kind !== 'object' && (
                  <RetractAction
                    caseRef={caseRef}
                    actId={id}
                    action={t('case:documents.take-back')}
                    explained={t('oversight:take-back.explained')}
                    onDone={() => setTakenBack(id)}
                  />
                )
              }
            />
          </>
        )}
      </Loaded>
    </Page>
  );
}
