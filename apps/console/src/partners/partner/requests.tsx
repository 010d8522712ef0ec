import { Alert, Group, SegmentedControl } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Redirect, useSearchParams } from 'wouter';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { useAllPages } from '../../shared/ui/all-pages.js';
import { Loaded, Loading, QueryErrors } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { WorkList, WorkRow } from '../../shared/ui/work-list.js';
import { Disclosure } from '../../shared/ui/disclosure.js';
import { EnquiryRow, useEnquiries } from './enquiry-row.js';
import { useAddressOfRequest, useIsLiaison } from './liaison.js';
import { useOfflineQueue } from '../../shared/offline/offline-queue.js';
import { confirmationIdOf } from '../../shared/offline/queued-report.js';
import { keyOf, RequestPerson, RequestRow } from './request-row.js';
import { NamesShown } from './person-name.js';
import { useIsReceiverAwaited } from './receiver-awaited.js';
import type { SupportRequest } from './support-request.js';
import { ToDo } from './to-do.js';

const ZonedTime = lazy(async () => ({ default: (await import('../../shared/ui/zoned-time.js')).ZonedTime }));

function ArrivalStatus({ request }: { readonly request: SupportRequest }) {
  const { t } = useTranslation('partner');
  if (useIsReceiverAwaited(request)) return <StatusBadge tone="action">{t('meeting.answer-needed')}</StatusBadge>;
  if (request.hasOpenReport === true) return <StatusBadge tone="critical">{t('arrival.problem')}</StatusBadge>;
  return request.hasLeft === true ? (
    <StatusBadge tone="action">{t('on-the-way')}</StatusBadge>
  ) : (
    <StatusBadge tone="info">{t('not-left')}</StatusBadge>
  );
}

/** Lists the people who are travelling or booked to arrive, earliest first. */
function Arriving() {
  const { t } = useTranslation('partner');
  const arriving = api.useInfiniteQuery('get', '/api/support-requests', { params: { query: { arriving: true } } }, BY_CURSOR);
  const booked = api.useInfiniteQuery('get', '/api/support-requests', { params: { query: { booked: true } } }, BY_CURSOR);
  useAllPages(arriving);
  useAllPages(booked);
  const addressOf = useAddressOfRequest();
  const listed = [arriving, booked].flatMap(({ data }) => data?.pages ?? []).flatMap(({ items }) => items);
  // Remove duplicates: right after a departure, both lists may contain the request.
  const expected = listed
    .filter((request, index) => listed.findIndex((each) => keyOf(each) === keyOf(request)) === index)
    .flatMap((request) => {
      const at = request.scheduledArrivalAt ?? request.bookedArrival?.arrivesAt;
      return at === undefined ? [] : [{ ...request, request, at }];
    })
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
  const failed = [arriving, booked].find(({ error }) => error !== null);
  const loadError = failed !== undefined && <ProblemNotice error={failed.error} retry={() => void failed.refetch()} />;
  if (expected.length === 0) return loadError;
  return (
    <TitledSection id="arriving" title={t('arriving', { count: expected.length })}>
      <WorkList>
        {expected.map(({ supportRequestId, partnerId, caseRef, at, arrivalHour, bookedArrival, request }) => (
          <WorkRow
            key={keyOf({ supportRequestId, partnerId })}
            href={addressOf(supportRequestId, partnerId)}
            title={<RequestPerson request={request} />}
            status={<ArrivalStatus request={request} />}
            details={caseRef !== undefined && t('case', { reference: caseNumberOf(caseRef) })}
          >
            <Suspense fallback="…">
              <ZonedTime at={at} zone={bookedArrival?.timeZone ?? arrivalHour?.timeZone} />
            </Suspense>
          </WorkRow>
        ))}
      </WorkList>
      {loadError}
    </TitledSection>
  );
}

/** Lists the local enquiries that have not ended. An answered one can still be read and corrected. */
function AllEnquiries() {
  const { t } = useTranslation('partner');
  const enquiries = useEnquiries();
  const items = enquiries.data?.items ?? [];
  if (items.length === 0) return <QueryErrors queries={[enquiries]} />;
  return (
    <Disclosure title={t('enquiry.all', { count: items.length })}>
      <WorkList>
        {items.map((enquiry) => (
          <EnquiryRow key={enquiry.enquiryId} enquiry={enquiry} />
        ))}
      </WorkList>
    </Disclosure>
  );
}

/** Lists every open or confirmed request, each linking to its page. */
function AllRequests() {
  const { t } = useTranslation(['partner', 'app']);
  const queue = useOfflineQueue();
  const requests = api.useInfiniteQuery('get', '/api/support-requests', { params: { query: {} } }, BY_CURSOR);
  return (
    <Loaded query={requests}>
      {({ pages }) => (
        <WorkList headings={[t('request.number'), t('app:list.status'), t('request.services')]}>
          <LongList
            label={t('show.all')}
            items={pages.flatMap((page) => page.items)}
            keyOf={keyOf}
            rowHeight={68}
            more={requests}
            empty={t('requests.none')}
          >
            {(request) => <RequestRow request={request} isUnsent={queue.of('confirmation', confirmationIdOf(request)) !== undefined} />}
          </LongList>
        </WorkList>
      )}
    </Loaded>
  );
}

/** The partner's first screen. Arrivals stay above the list, where no backlog of overdue work can hide them. */
function Requests({ notice }: { readonly notice?: string }) {
  const { t } = useTranslation('partner');
  const [open, setOpen] = useState(true);
  const [showsNames, setShowsNames] = useState(false);
  const isLiaison = useIsLiaison();
  return (
    <Page title={t('menu.requests')}>
      {notice !== undefined && (
        <Alert color="yellow" role="status">
          {notice}
        </Alert>
      )}
      <NamesShown value={showsNames}>
        <Arriving />
        <Group justify="space-between" gap="xs">
          <SegmentedControl
            w={{ base: '100%', sm: 'fit-content' }}
            aria-label={t('menu.requests')}
            value={open ? 'open' : 'all'}
            onChange={(value) => setOpen(value === 'open')}
            data={[
              { value: 'open', label: t('show.open') },
              { value: 'all', label: t('show.all') },
            ]}
          />
          {!isLiaison && (
            <label className="toggle">
              <input type="checkbox" checked={showsNames} onChange={({ currentTarget }) => setShowsNames(currentTarget.checked)} />
              <span>
                {t('names.show')} <span className="dimmed">{t('names.logged')}</span>
              </span>
            </label>
          )}
        </Group>
        {!open && <AllEnquiries />}
        {open ? <ToDo /> : <AllRequests />}
      </NamesShown>
    </Page>
  );
}

/**
 * Shows one case's requests; alerts link here. A liaison sees a list of confirmations, because the alert may concern another partner. If
 * the case has no requests, a notice above the main list says so.
 */
function RequestsOfCase({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('partner');
  const found = api.useQuery('get', '/api/support-requests', { params: { query: { caseRef } } });
  const isLiaison = useIsLiaison();
  if (found.isLoading) return <Loading />;
  const [first] = found.data?.items ?? [];
  const reference = caseNumberOf(caseRef);
  if (first === undefined && found.isSuccess) return <Requests notice={t('requests.none-of-case', { reference })} />;
  if (first !== undefined && !isLiaison) return <Redirect to={`/requests/${first.supportRequestId}`} replace />;
  return (
    <Page title={t('case', { reference })}>
      <Loaded query={found}>
        {({ items }) => (
          <WorkList>
            {items.map((request) => (
              <RequestRow key={keyOf(request)} request={request} />
            ))}
          </WorkList>
        )}
      </Loaded>
    </Page>
  );
}

export function Screen() {
  const caseRef = useSearchParams()[0].get('case');
  return caseRef === null ? <Requests /> : <RequestsOfCase caseRef={caseRef} />;
}
