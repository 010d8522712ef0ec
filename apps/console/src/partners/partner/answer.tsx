import { Alert, Anchor, Button, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isOnline } from '../../shared/api/connection.js';
import { Card } from '../../shared/ui/card.js';
import { SideNote } from '../../shared/ui/notes.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { AmendmentGate } from './amendment-gate.js';
import { ConfirmationDetails } from './confirmation-details.js';
import type { Details } from './confirmation-details.js';
import { useOfflineQueue } from '../../shared/offline/offline-queue.js';
import { useIsComplete, useOnBehalf } from './on-behalf.js';
import { OtherAnswers } from './other-answers.js';
import { confirmationIdOf } from '../../shared/offline/queued-report.js';
import { RequestTerms } from './request-summary.js';
import type { DeclineCallbacks, SupportRequest } from './support-request.js';

interface Props {
  readonly request: SupportRequest;
  readonly givingUp: DeclineCallbacks;
  readonly onDone: () => void;
  /** Set if an earlier confirmation must be reconfirmed, which confirming then does too. */
  readonly reconfirm: (() => void) | undefined;
}

/** Returns the parts of a request that a partner's reply depends on. */
function termsOf(request: SupportRequest): unknown[] {
  const { region, plannedWeeks, ageBand, gender, languages, services, accessibility, excludedPlaces, funding } = request;
  return [region, plannedWeeks, ageBand, gender, languages, services, accessibility, excludedPlaces, funding];
}

/**
 * The partner's reply to a request, with confirmation as the primary action. A confirmation is stored on the device first, so that it
 * survives a lost connection.
 */
export function Answer({ request, givingUp, onDone, reconfirm }: Props) {
  const { t } = useTranslation(['answer', 'partner']);
  const { supportRequestId: requestId, services, plannedWeeks, partnerId } = request;
  const onBehalf = useOnBehalf(partnerId);
  const isComplete = useIsComplete();
  const queue = useOfflineQueue();
  const [enteredDetails, setEnteredDetails] = useState<Details>();
  const [isOther, setOther] = useState(false);
  const all = services.map(({ code }) => code);
  const details = { ...enteredDetails, services: enteredDetails?.services.filter((code) => all.includes(code)) ?? all };
  const id = confirmationIdOf(request);
  const queued = queue.of('confirmation', id);
  const isUnsent = queued !== undefined && queued.refused === undefined;
  const error = queued?.refused ?? queue.failure;
  const confirm = async ({ from, to }: NonNullable<typeof plannedWeeks>): Promise<void> => {
    if (!isComplete()) return;
    const body = { ...details, coversFrom: from, coversTo: to, conflictOfInterest: false, ...onBehalf };
    await queue.send({ to: 'confirmation', id, requestId, body });
    if (!isOnline()) return;
    reconfirm?.();
    onDone();
  };
  const confirmation = plannedWeeks !== null && (
    <>
      <SideNote size="xs">{t('partner:request.yesMeans')}</SideNote>
      {services.some(({ code, unassessed }) => unassessed === true && details.services.includes(code)) && (
        <Text size="sm">{t('partner:request.includes-unassessed')}</Text>
      )}
      {reconfirm !== undefined && <Text size="sm">{t('also-reconfirms')}</Text>}
      <ConfirmationDetails request={request} details={details} say={setEnteredDetails} />
      <Button
        size="md"
        w={{ base: '100%', xs: 'fit-content' }}
        disabled={details.services.length === 0}
        loading={queue.isSending}
        onClick={() => void confirm(plannedWeeks)}
      >
        {t(details.services.length < all.length ? 'partner:request.yes-some' : 'partner:request.yes')}
      </Button>
    </>
  );
  return (
    <Card title={t('title')}>
      <RequestTerms request={request} />
      {isUnsent && (
        <Alert color="yellow" role="status" title={t('unsent')}>
          <Text size="sm" mb="xs">
            {t('unsent.explained')}
          </Text>
          <Button variant="default" onClick={() => void queue.discard(queued)}>
            {t('partner:letters.discard-confirmation')}
          </Button>
        </Alert>
      )}
      {error !== null && <ProblemNotice error={error} isWrite />}
      <AmendmentGate shown={termsOf(request)}>
        {!isUnsent && (
          <>
            {!isOther && confirmation}
            <Anchor component="button" type="button" size="sm" ta="start" w="fit-content" onClick={() => setOther(!isOther)}>
              {t(isOther ? 'other.back' : request.host === undefined ? 'other' : 'other.decline')}
            </Anchor>
            {isOther && (
              <OtherAnswers
                request={request}
                givingUp={givingUp}
                readAgain={onDone}
                onSent={() => {
                  setOther(false);
                  onDone();
                }}
              />
            )}
          </>
        )}
      </AmendmentGate>
    </Card>
  );
}
