import { Anchor, Button, Group, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'wouter';
import { api } from '../../shared/api/client.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import type { MissionSummary, MonitoredCase } from './mission-types.js';

type Removal = Pick<MissionSummary, 'authority' | 'departsAt' | 'cases'>;

/** Builds a removal's title from its time, authority and destinations. */
export function useRemovalTitle(): (removal: Removal) => string {
  const format = useFormat();
  const organisationName = useOrganisationName();
  return ({ authority, departsAt, cases }) => {
    const countries = new Set(cases.flatMap(({ destinationCountry: code }) => (code?.length === 2 ? [format.country(code)] : [])));
    return [format.zoned(departsAt), organisationName(authority), [...countries].join(comma())].filter(Boolean).join(' · ');
  };
}

/** An issued report omits each case's state, which keeps changing. */
export function Cases({ cases, isIssued = false }: { readonly cases: readonly MonitoredCase[]; readonly isIssued?: boolean }) {
  const { t } = useTranslation(['officer', 'terms']);
  return cases.map(({ caseRef, state, returnBasis, hasChild, level }) => (
    <Group key={caseRef} gap="xs">
      <Anchor component={Link} href={`/returns/${caseRef}`} dir="ltr" size="sm" py={2}>
        {caseNumberOf(caseRef)}
      </Anchor>
      <Text size="sm">
        {[
          returnBasis !== null && t(`type.${returnBasis as 'forced'}`, { defaultValue: '' }),
          !isIssued && t(`terms:state.${state}`),
          level !== null && t(`terms:level.${level}`),
        ]
          .filter(Boolean)
          .join(' · ')}
      </Text>
      {hasChild && <StatusBadge tone="waiting">{t('worklist.child')}</StatusBadge>}
    </Group>
  ));
}

export function MissionStatus({ mission }: { readonly mission: MissionSummary }) {
  const { t } = useTranslation(['missions', 'monitoring']);
  const format = useFormat();
  const { state, issuedAt, reportDueAt, isOverdue, hasIncident, announced, isJourneyCancelled } = mission;
  return (
    <Group gap="xs">
      {hasIncident && <StatusBadge tone="critical">{t('monitoring:finding.serious')}</StatusBadge>}
      {issuedAt !== null && <StatusBadge tone="success">{t('issued', { when: format.time(issuedAt) })}</StatusBadge>}
      {reportDueAt !== null && (
        <StatusBadge tone={isOverdue ? 'danger' : 'info'}>{t('due', { when: format.time(reportDueAt) })}</StatusBadge>
      )}
      {state === 'cancelled' && <StatusBadge tone="neutral">{t('cancelled')}</StatusBadge>}
      {isJourneyCancelled && <StatusBadge tone="waiting">{t('journey-cancelled')}</StatusBadge>}
      {state === 'open' && announced && <StatusBadge tone="neutral">{t('announced')}</StatusBadge>}
    </Group>
  );
}

/** Navigates to the mission, creating it first if there is none. */
export function OpenMission({ of }: { readonly of: { readonly journeyId: string } | { readonly caseRef: string } }) {
  const { t } = useTranslation('missions');
  const [, navigate] = useLocation();
  const open = api.useMutation('post', '/api/missions');
  const openAndGo = (): Promise<void> =>
    open.mutateAsync({ body: of }).then(
      ({ missionId }) => navigate(`/missions/${missionId}`),
      () => undefined, // The error is shown below.
    );
  return (
    <>
      <Button variant="default" w="fit-content" loading={open.isPending} onClick={() => void openAndGo()}>
        {t('open')}
      </Button>
      {open.error !== null && <ProblemNotice error={open.error} isWrite />}
    </>
  );
}
