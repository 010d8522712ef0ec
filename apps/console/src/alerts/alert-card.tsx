import { Anchor, Badge, Button, Group, Paper, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../api/client.js';
import type { components } from '../api/schema.js';
import { useMe } from '../app/person.js';
import { OFFICER } from '../officer/area.js';
import { OVERSIGHT } from '../oversight/area.js';
import { PARTNER } from '../partner/area.js';
import { useFormat } from '../ui/format.js';
import { useOrganisations } from '../ui/organisations.js';
import { ProblemNotice } from '../ui/problem-notice.js';

export type Alert = components['schemas']['AlertView'];

const COLOURS: Readonly<Record<Alert['severity'], string>> = { info: 'gray', warning: 'yellow', high: 'orange', critical: 'red' };
/** Reasons that say more than the code. */
const TITLED = ['hour-refused', 'site-changed'] as const;
/** Whose screens show a case. */
const READS_CASES = new Set([...OFFICER.roles, ...OVERSIGHT.roles]);

/** What stands behind an alert: its case, a partner's request for that case, or the alerts it stands for. */
function Behind({ alert: { alertId, caseRef, count } }: { readonly alert: Alert }) {
  const { t } = useTranslation('alerts');
  const { roles } = useMe();
  if (count > 1) {
    return (
      <Anchor component={Link} href={`/alerts/${alertId}`} size="sm">
        {t('many', { count })}
      </Anchor>
    );
  }
  if (caseRef === null) return null;
  const name = t('case', { reference: caseRef.slice(-8) });
  const readsCases = roles.some((role) => READS_CASES.has(role));
  const isPartner = roles.some((role) => PARTNER.roles.includes(role));
  if (!readsCases && !isPartner) return <Text size="sm">{name}</Text>;
  return (
    <Anchor component={Link} href={readsCases ? `/returns/${caseRef}` : `/requests?case=${caseRef}`} size="sm">
      {name}
    </Anchor>
  );
}

/** One alert, and the one click by which somebody takes it on: with it nobody else is called. */
export function AlertCard({ alert }: { readonly alert: Alert }) {
  const { t } = useTranslation('alerts');
  const format = useFormat();
  const called = useOrganisations();
  const acknowledge = api.useMutation('post', '/api/alerts/{id}/acknowledgement');
  const { alertId, code, severity, state, country, raisedAt, acknowledgeBy, acknowledgedOrganisation, escalatedTo } = alert;
  const { organisation } = useMe();
  const title = t(TITLED.find((reason) => alert.reasons.includes(reason)) ?? code);
  const waits = state === 'open' && acknowledgeBy !== null;
  return (
    <Paper withBorder p="sm" mb="xs">
      <Group justify="space-between" align="flex-start">
        <Stack gap={4}>
          <Group gap="xs">
            <Badge color={COLOURS[severity]} variant="dot" tt="none">
              {t(`severity.${severity}`)}
            </Badge>
            <Text fw={600}>{title}</Text>
          </Group>
          <Group gap="sm">
            <Behind alert={alert} />
            {country !== null && <Text size="sm">{format.country(country)}</Text>}
            <Text size="sm" c="dimmed">
              {t('from', { when: format.time(raisedAt) })}
            </Text>
          </Group>
          {waits && (
            <Text size="sm" fw={600}>
              {t('acknowledge-by', { when: format.time(acknowledgeBy) })}
            </Text>
          )}
          {state === 'open' && escalatedTo !== null && <Text size="sm">{t('escalated')}</Text>}
          {acknowledgedOrganisation !== null && (
            <Text size="sm">{t('acknowledged', { organisation: called(acknowledgedOrganisation) })}</Text>
          )}
        </Stack>
        {waits && acknowledgedOrganisation !== organisation && (
          <Button
            variant="light"
            loading={acknowledge.isPending}
            onClick={() => acknowledge.mutate({ params: { path: { id: alertId } } })}
            aria-label={`${t('acknowledge')}: ${title}`}
          >
            {t('acknowledge')}
          </Button>
        )}
      </Group>
      {acknowledge.error !== null && <ProblemNotice error={acknowledge.error} isWrite />}
    </Paper>
  );
}
