import { Box, Group, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { Loaded } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { useTitles } from '../../shared/ui/titles.js';
import { InlineUserText, UserText } from '../../shared/ui/user-text.js';

export const useSafetyPlan = (caseRef: string) =>
  api.useQuery('get', '/api/returns/{caseRef}/safety-plan', { params: { path: { caseRef } } });

interface RowProps {
  readonly row: components['schemas']['SafetyMeasureView'];
  readonly namesRisk: boolean;
}

function Measure({ row: { risk, measure, takenBy, service, due, isAgreed, isConfirmed, isInPlace, noteForPartner }, namesRisk }: RowProps) {
  const { t } = useTranslation('safety-plan');
  const { nameOf, whoOf } = useFacts();
  const titleOf = useTitles();
  return (
    <div>
      {namesRisk && risk !== null && <Text fw={600}>{risk === 'other' ? t('risk.other') : nameOf(risk)}</Text>}
      {measure !== null && <UserText text={measure} />}
      {measure !== null && takenBy === 'partner' && <SideNote size="xs">{t('partner-reads')}</SideNote>}
      {noteForPartner !== null && (
        <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
          {t('note')}: <InlineUserText text={noteForPartner} />
        </Text>
      )}
      <Group gap="xs">
        <Text size="sm">{[whoOf(takenBy), ...(service === null ? [] : [titleOf(service)]), t(`due.${due}`)].join(' · ')}</Text>
        {isAgreed === false && <StatusBadge tone="waiting">{t('not-agreed')}</StatusBadge>}
        {isInPlace !== null && <StatusBadge tone={isInPlace ? 'success' : 'danger'}>{t(isInPlace ? 'in-place' : 'missing')}</StatusBadge>}
        {isInPlace === null && isConfirmed !== null && (
          <StatusBadge tone={isConfirmed ? 'info' : 'waiting'}>{t(isConfirmed ? 'confirmed' : 'unconfirmed')}</StatusBadge>
        )}
      </Group>
    </div>
  );
}

/** Lists the measures of the written safety plan, or only those for one risk. Shows nothing if there are none. */
export function SafetyMeasures({ caseRef, risk }: { readonly caseRef: string; readonly risk?: string }) {
  const { t } = useTranslation('safety-plan');
  return (
    <Loaded query={useSafetyPlan(caseRef)}>
      {({ plan }) => {
        const rows = plan?.measures.filter((row) => risk === undefined || row.risk === risk) ?? [];
        return (
          rows.length > 0 && (
            <div>
              {plan?.outcome === 'adverse' && <StatusBadge tone="danger">{t('outcome.adverse')}</StatusBadge>}
              <Box component="ul" className="entries" aria-label={t('title')}>
                {rows.map((row, index) => (
                  <li key={index}>
                    <Measure row={row} namesRisk={risk === undefined} />
                  </li>
                ))}
              </Box>
            </div>
          )
        );
      }}
    </Loaded>
  );
}
