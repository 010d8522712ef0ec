import { Alert, Button, List, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { problemOf } from '../../shared/api/problem.js';
import { useAsRead } from '../../shared/ui/last-read.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { AsRead } from './as-read.js';
import { Choice, REASONS } from './choice.js';
import { useOnBehalf, useTold } from './on-behalf.js';
import type { GivingUp, SupportRequest } from './support-request.js';

interface Props {
  readonly request: SupportRequest;
  readonly givingUp: GivingUp;
  readonly readAgain: () => Promise<SupportRequest>;
}

/** Names the doubt that a word would answer: null where there is none, undefined where no word is asked for. */
function doubtOf({ confirmation }: SupportRequest): string | null | undefined {
  if (confirmation === undefined) return undefined;
  const isAsked = confirmation.reaffirmBy !== null || confirmation.state === 'awaiting-call-back';
  return confirmation.doubt?.seen ?? (isAsked ? null : undefined);
}

/** A word answers the doubt that was shown first: another, fetched behind the reader's back, may look just the same. */
function useDoubtAsRead(request: SupportRequest, readAgain: Props['readAgain']) {
  const read = useAsRead(`doubt ${request.number} ${request.partnerId}`, doubtOf(request));
  const body = () => {
    const seen = read.get() ?? null;
    return seen === null ? {} : { seen };
  };
  // Of a doubt that is there right after their word, nobody has told them.
  const onSuccess = async (): Promise<void> => read.set(doubtOf(await readAgain()) === undefined ? undefined : null);
  const onError = async (error: unknown): Promise<void> => {
    // The request was amended, or has a new doubt: the page shows that together with the refusal.
    if (problemOf(error)?.status === 412) read.set(doubtOf(await readAgain()));
  };
  return { body, answered: { onSuccess, onError } };
}

/** Who answers for the partner says whether it still stands. Where the dates were moved it counts only once they have. */
function Stands({ request, givingUp, readAgain }: Props) {
  const { t } = useTranslation(['partner', 'terms']);
  const format = useFormat();
  const { supportRequestId, confirmation, partnerId } = request;
  const { onBehalf } = useOnBehalf(partnerId);
  const { told } = useTold();
  const params = { path: { id: supportRequestId } };
  const doubt = confirmation?.doubt ?? null;
  const { body, answered } = useDoubtAsRead(request, readAgain);
  const stands = api.useMutation('post', '/api/support-requests/{id}/reaffirmation', answered);
  const gone = api.useMutation('post', '/api/support-requests/{id}/withdrawal', givingUp);
  const toldToStand = api.useMutation('post', '/api/support-requests/{id}/confirmations/{confirmationId}/reaffirmation', answered);
  const calledBack = api.useMutation('post', '/api/support-requests/{id}/confirmations/{confirmationId}/call-back', answered);
  const error = stands.error ?? gone.error ?? toldToStand.error ?? calledBack.error;
  const ofOne = { path: { ...params.path, confirmationId: confirmation?.confirmationId ?? '' } };
  // What is over stands no more, and only a conflict of interest lets the partner go before another takes over.
  const isOver = confirmation?.state === 'staying';
  const by = isOver || request.paused ? null : (confirmation?.reaffirmBy ?? null);
  return (
    <>
      {confirmation?.state === 'awaiting-call-back' && told !== undefined && !request.paused && (
        <AsRead shown={request.plannedWeeks}>
          <Text size="sm">{t('behalf.call-back-explained')}</Text>
          <Button
            size="md"
            w="fit-content"
            loading={calledBack.isPending}
            onClick={() => calledBack.mutate({ params: ofOne, body: body() })}
          >
            {t('behalf.call-back')}
          </Button>
        </AsRead>
      )}
      {by !== null && (
        <Text size="sm">
          {t('request.answerBy')} {format.day(by)}
        </Text>
      )}
      {(by !== null || doubt !== null) && !request.paused && (
        <AsRead shown={request.plannedWeeks}>
          <Button
            size="md"
            w="fit-content"
            loading={stands.isPending}
            onClick={() =>
              told === undefined
                ? stands.mutate({ params, body: body() })
                : toldToStand.mutate({ params: ofOne, body: { ...told, ...body() } })
            }
          >
            {t('keep.still')}
          </Button>
        </AsRead>
      )}
      <Choice
        label={t('keep.gone')}
        values={isOver ? (['conflict-of-interest'] as const) : REASONS}
        nameOf={(reason) => t(`terms:reason.${reason}`)}
        isSending={gone.isPending}
        send={(reason) => gone.mutate({ params, body: { reason, ...(onBehalf === undefined ? {} : { onBehalf }) } })}
      />
      {error !== null && <ProblemNotice error={error} isWrite />}
    </>
  );
}

/** What was promised, by whom it is kept, and on what it depends. */
export function ConfirmedSupport({ mayAnswer, ...props }: Props & { readonly mayAnswer: boolean }) {
  const { t } = useTranslation(['partner', 'terms']);
  const { confirmation, paused } = props.request;
  if (confirmation === undefined) return null;
  const { services, caseworker, alternate, conditions, doubt } = confirmation;
  const named = [
    ...(caseworker === null ? [] : [`${t('details.caseworker')}: ${caseworker}`]),
    ...(alternate === null ? [] : [`${t('details.alternate')}: ${alternate}`]),
    ...conditions.map((condition) => `${t('details.conditions')} ${t(`terms:condition.${condition}`)}`),
  ];
  return (
    <Stack>
      {confirmation.state === 'staying' && <Alert color="orange">{t('keep.staying')}</Alert>}
      {confirmation.state === 'moved' && !paused && <Alert color="orange">{t('keep.moved')}</Alert>}
      {confirmation.state === 'awaiting-call-back' && <Alert color="orange">{t('behalf.awaited')}</Alert>}
      {doubt !== null && !paused && (
        <Alert color="orange" title={doubt.services.map((code) => t(`terms:${code}`)).join(comma())}>
          {t('keep.in-doubt')}
        </Alert>
      )}
      {confirmation.state === 'standing' && !confirmation.inDoubt && <Alert color="green">{t('promised')}</Alert>}
      {/* What is needed stands below, and may be more: other partners give the rest. */}
      <Text size="sm">{services.map((code) => t(`terms:${code}`)).join(comma())}</Text>
      {named.length > 0 && (
        <List size="sm">
          {named.map((line) => (
            <List.Item key={line}>
              <bdi>{line}</bdi>
            </List.Item>
          ))}
        </List>
      )}
      {mayAnswer && <Stands {...props} />}
    </Stack>
  );
}
