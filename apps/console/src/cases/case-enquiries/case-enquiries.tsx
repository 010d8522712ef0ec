import { Button, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { draftNamed } from '../../shared/ui/form-state.js';
import { useFormat } from '../../shared/ui/format.js';
import { QueryErrors } from '../../shared/ui/loading.js';
import { Card } from '../../shared/ui/card.js';
import { Disclosure } from '../../shared/ui/disclosure.js';
import { SideNote } from '../../shared/ui/notes.js';
import { FINISHED_STATES } from '../case/planned-return.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { isUnresolved } from '../case/unresolved-record.js';
import { AskForm, draftNameOf } from './ask-form.js';
import { CaseExchange } from './case-exchange.js';
import { EnquiryActions } from './enquiry-actions.js';
import type { Notice } from './enquiry-actions.js';
import { EnquiryStatus } from './enquiry-status.js';
import { usePageLanguage } from './enquiry.js';
import type { Enquiry } from './enquiry.js';
import './case-enquiries.css';

/** Takes the focus from the button that was pressed, which is gone. */
const focusOnce = (element: HTMLElement | null): void => element?.focus();

function Item({ caseRef, enquiry, children }: { readonly caseRef: string; readonly enquiry: Enquiry; readonly children: ReactNode }) {
  const { t } = useTranslation(['case-enquiries', 'terms']);
  const format = useFormat();
  const { partnerName, reference, askedAt, askedAs, hasConsent, remindedAt, endCause, messages } = enquiry;
  const partner = partnerName ?? t('terms:who.partner');
  const details = [
    format.time(askedAt),
    t(`terms:who.${askedAs as 'assessor'}`),
    t(hasConsent ? 'with-consent' : 'without-names'),
    remindedAt !== null && t('reminded-at', { when: format.time(remindedAt) }),
    endCause !== null && t(`ended.${endCause}`),
  ];
  return (
    <Stack gap="xs" className="enquiry">
      <div>
        <Title order={3} size="h5">
          <bdi>{partner}</bdi> · <bdi>{reference}</bdi>
        </Title>
        <Text size="sm" component="div">
          <EnquiryStatus enquiry={enquiry} />
        </Text>
        <SideNote size="xs">{details.filter(Boolean).join(' · ')}</SideNote>
      </div>
      <Disclosure title={t('exchange')} isOpen={messages.length > 0}>
        <CaseExchange caseRef={caseRef} enquiry={enquiry} partner={partner} />
      </Disclosure>
      {children}
    </Stack>
  );
}

interface Props {
  readonly planned: PlannedReturn;
  /** Opens the form at once. */
  readonly startsAsking?: boolean;
  readonly isHiddenIfEmpty?: boolean;
}

/** A case's local enquiries with their answers. A user who cannot ask sees it only once there is an enquiry. */
export default function CaseEnquiries({ planned, startsAsking = false, isHiddenIfEmpty = false }: Props) {
  const { caseRef, state } = planned;
  const { t } = useTranslation('case-enquiries');
  const { may } = useMe();
  const params = { path: { caseRef }, query: { language: usePageLanguage() } };
  const found = api.useQuery('get', '/api/returns/{caseRef}/enquiries', { params }, { enabled: may('enquiry.read') });
  const [isAsking, setAsking] = useState(() => startsAsking || draftNamed(draftNameOf(caseRef)) !== undefined);
  const [notice, announce] = useState<Notice>();
  const items = found.data?.items ?? [];
  const mayAsk = may('enquiry.ask') && !FINISHED_STATES.has(state);
  const hasOutdatedRecord = ({ findings }: Enquiry): boolean =>
    findings.some(({ isReplaced, evidenceId }) => isReplaced && isUnresolved(planned, evidenceId));
  const startAsking = (): void => {
    announce(undefined);
    setAsking(true);
  };
  if (items.length === 0 && (!mayAsk || (isHiddenIfEmpty && !isAsking && notice === undefined))) return <QueryErrors queries={[found]} />;
  const ask = mayAsk && !isAsking && (
    <Button size="compact-sm" variant="subtle" onClick={startAsking}>
      {t('ask')}
    </Button>
  );
  return (
    <div className="not-on-paper">
      <Card id="enquiries" title={t('title')} aside={ask}>
        {notice !== undefined && (
          <Text key={notice} ref={focusOnce} role="status" tabIndex={-1} size="sm" fw={600}>
            {t(`done.${notice}`)}
          </Text>
        )}
        <QueryErrors queries={[found]} />
        {found.isSuccess && items.length === 0 && !isAsking && <Text size="sm">{t('explained')}</Text>}
        {mayAsk && isAsking && (
          <AskForm
            caseRef={caseRef}
            onSent={() => {
              setAsking(false);
              announce('sent');
            }}
            onCancel={() => setAsking(false)}
          />
        )}
        {items.map((enquiry) => (
          <Item key={enquiry.enquiryId} caseRef={caseRef} enquiry={enquiry}>
            {hasOutdatedRecord(enquiry) && (
              <Text size="sm" fw={600}>
                {t('replaced.evidence')}
              </Text>
            )}
            {mayAsk && <EnquiryActions caseRef={caseRef} enquiry={enquiry} onDone={announce} />}
          </Item>
        ))}
      </Card>
    </div>
  );
}
