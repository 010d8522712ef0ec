import { Button, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { Choice, REASONS } from './choice.js';
import { ConfirmationDetails } from './confirmation-details.js';
import type { Details } from './confirmation-details.js';
import { useOnBehalf } from './on-behalf.js';
import { OtherDates } from './other-dates.js';
import type { GivingUp, SupportRequest } from './support-request.js';

const QUESTIONS = ['funding', 'advance-payment', 'interpreter', 'medicine', 'escort', 'dates-flexible'] as const;

interface Props {
  readonly request: SupportRequest;
  readonly givingUp: GivingUp;
  readonly onDone: () => void;
}

/** Yes with one click, no with a reason, other dates, or a question first. */
export function Answer({ request, givingUp, onDone }: Props) {
  const { t } = useTranslation(['partner', 'terms']);
  const { supportRequestId, services, plannedWeeks, partnerId } = request;
  const onBehalf = useOnBehalf(partnerId);
  const all = services.map(({ code }) => code);
  const [said, setSaid] = useState<Details>();
  const details = said ?? { services: all };
  const params = { path: { id: supportRequestId } };
  const confirm = api.useMutation('post', '/api/support-requests/{id}/confirmation', { onSuccess: onDone });
  const decline = api.useMutation('post', '/api/support-requests/{id}/decline', givingUp);
  const ask = api.useMutation('post', '/api/support-requests/{id}/questions', { onSuccess: onDone });
  const error = confirm.error ?? decline.error ?? ask.error;
  return (
    <Stack>
      {plannedWeeks !== null && (
        <>
          <Text size="sm">{t('request.yesMeans')}</Text>
          <ConfirmationDetails request={request} details={details} say={setSaid} />
          <Button
            size="md"
            w="fit-content"
            disabled={details.services.length === 0}
            loading={confirm.isPending}
            onClick={() =>
              confirm.mutate({
                params,
                body: {
                  ...details,
                  coversFrom: plannedWeeks.from,
                  coversTo: plannedWeeks.to,
                  conflictOfInterest: false,
                  ...onBehalf,
                },
              })
            }
          >
            {t(details.services.length < all.length ? 'request.yes-some' : 'request.yes')}
          </Button>
        </>
      )}
      <Choice
        label={t('request.no')}
        values={REASONS}
        nameOf={(reason) => t(`terms:reason.${reason}`)}
        isSending={decline.isPending}
        send={(reason) => decline.mutate({ params, body: { reason, ...onBehalf } })}
      />
      <Choice
        label={t('request.ask')}
        values={QUESTIONS}
        nameOf={(question) => t(`terms:question.${question}`)}
        isSending={ask.isPending}
        send={(question) => ask.mutate({ params, body: { question, ...onBehalf } })}
      />
      {plannedWeeks !== null && <OtherDates request={request} onDone={onDone} />}
      {error !== null && <ProblemNotice error={error} isWrite />}
    </Stack>
  );
}
