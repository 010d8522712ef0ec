import { Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../../shared/ui/format.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { WorkRow } from '../../shared/ui/work-list.js';
import { useAddressOfRequest, useIsLiaison } from './liaison.js';
import type { SupportRequest } from './support-request.js';

/** List labels for confirmations that are not simply active. */
const UNSETTLED: Partial<Record<string, 'behalf.awaited' | 'staying'>> = { 'awaiting-call-back': 'behalf.awaited', staying: 'staying' };

const HOUR_UNSETTLED: Partial<Record<string, 'behalf.awaited' | 'hour.to-accept'>> = {
  asked: 'hour.to-accept',
  'awaiting-call-back': 'behalf.awaited',
};

export const keyOf = ({ supportRequestId, partnerId }: Pick<SupportRequest, 'supportRequestId' | 'partnerId'>): string =>
  `${supportRequestId} ${partnerId}`;

/** The deadline for a reply or a reconfirmation, if either is due. */
export const dueOf = ({ state, answerBy, confirmation }: SupportRequest): string | null =>
  state !== 'confirmed' ? answerBy : confirmation?.state === 'moved' || confirmation?.inDoubt === true ? confirmation.reaffirmBy : null;

export function RequestRow({ request, isUnsent = false }: { readonly request: SupportRequest; readonly isUnsent?: boolean }) {
  const { t } = useTranslation(['partner', 'terms']);
  const format = useFormat();
  const { supportRequestId, partnerId, number, caseRef, state, country, plannedWeeks, ageBand, services, confirmation } = request;
  const href = useAddressOfRequest()(supportRequestId, partnerId);
  const isLiaison = useIsLiaison();
  const isHost = request.host !== undefined;
  const isEmergency = request.host?.emergency === true;
  const hasArrived = request.hasLeft === true && typeof request.scheduledArrivalAt !== 'string';
  const hour = hasArrived ? undefined : request.arrivalHour;
  const unsettled =
    UNSETTLED[confirmation?.state ?? ''] ?? (confirmation?.inDoubt === true ? 'keep.asked' : HOUR_UNSETTLED[hour?.state ?? '']);
  const due = dueOf(request);
  const named =
    state === 'confirmed' && confirmation !== undefined
      ? [...new Set([...(request.confirmedServices ?? []), ...confirmation.services])]
      : services.map(({ code }) => code);
  return (
    <WorkRow
      href={href}
      title={[
        ...(isEmergency ? [t('emergency-bed')] : []),
        ...(country === null ? [] : [format.country(country)]),
        t(`terms:age.${ageBand}`),
      ].join(' · ')}
      details={
        <>
          {isLiaison && (
            <>
              <bdi>{request.partnerName}</bdi>
              {' · '}
            </>
          )}
          {number}
          {isHost && ` · ${t('host')}`}
          {!isHost && caseRef !== undefined && ` · ${t('case', { reference: caseNumberOf(caseRef) })}`}
          {plannedWeeks !== null && (
            <div>{`${t(isHost ? 'request.days' : 'request.weeks')}: ${format.days(plannedWeeks.from, plannedWeeks.to)}`}</div>
          )}
        </>
      }
      status={
        <>
          {isUnsent || request.paused || (request.provisional && state !== 'confirmed') ? (
            <StatusBadge tone={isUnsent ? 'waiting' : 'neutral'}>
              {t(isUnsent ? 'letters.unsent' : request.paused ? 'paused' : 'provisional')}
            </StatusBadge>
          ) : due === null ? (
            <StatusBadge tone={unsettled === undefined ? 'success' : 'waiting'}>{t(unsettled ?? 'promised')}</StatusBadge>
          ) : (
            <StatusBadge tone={isEmergency ? 'critical' : 'action'}>{t('due', { when: format.time(due) })}</StatusBadge>
          )}
          {request.changes != null && <StatusBadge tone="info">{t('amended')}</StatusBadge>}
        </>
      }
    >
      <Text inherit lineClamp={3}>
        {isEmergency ? t('emergency-bed') : named.map((code) => t(`terms:${code}`)).join(' · ')}
      </Text>
    </WorkRow>
  );
}
