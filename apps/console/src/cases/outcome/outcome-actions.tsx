import { Button, Group, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { ApiForm } from '../../shared/form/api-form.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useIsReferredForProtection, useMayRefer } from '../case/referring.js';
import { useNextTask } from '../tasks/next-task.js';

interface Props {
  readonly planned: PlannedReturn;
}

export function Refusal({ planned: { caseRef, revision } }: Props) {
  const { t } = useTranslation(['outcome', 'case', 'case-page']);
  return (
    <>
      <ApiForm
        method="post"
        path="/api/returns/{caseRef}/decision"
        params={{ caseRef }}
        revision={revision}
        title={t('case:decision.title')}
        titleOrder={2}
        hint={t('refusal.explained')}
        needsProof
        fields={[
          {
            name: 'reasons',
            kind: 'reasons',
            min: 20,
            max: 4_000,
            label: t('case:decision.reasons'),
            hint: t('case:decision.reasons-explained'),
          },
        ]}
        fixed={{ outcome: 'refuse', referForProtection: true }}
        submit={t('case-page:go.refuse')}
      />
      <Text size="sm" c="dimmed">
        {t('correct')}
      </Text>
    </>
  );
}

/** The other tasks can go on while a bar is pending. */
export function Waiting({ planned }: Props) {
  const { t } = useTranslation(['outcome', 'case-page']);
  const task = useNextTask(planned);
  return (
    <>
      <Text>{t('waiting.explained')}</Text>
      <Group>
        {task !== undefined && (
          <Button component={Link} href={task.href}>
            {t('case-page:go.task', { task: task.title })}
          </Button>
        )}
        <Button component={Link} href={`/returns/${planned.caseRef}/check`} variant="default">
          {t('case-page:go.check')}
        </Button>
      </Group>
    </>
  );
}

export function AfterRefusal({ planned }: Props) {
  const { t } = useTranslation(['outcome', 'case', 'case-page']);
  const isReferred = useIsReferredForProtection(planned);
  const mayRefer = useMayRefer(planned);
  const at = (page: string): string => `/returns/${planned.caseRef}/${page}`;
  return (
    <section aria-labelledby="next">
      <Stack gap="xs" align="flex-start">
        <Title order={2} id="next">
          {t('case:safeguard.way')}
        </Title>
        {isReferred === true && <Text role="status">{t('refused.referred')}</Text>}
        <Text>{t('refused.outside')}</Text>
        {mayRefer && <Text>{t('case-page:referral.hint')}</Text>}
        <Group>
          {mayRefer && (
            <Button component={Link} href={at('refer')}>
              {t('case-page:referral.refer')}
            </Button>
          )}
          <Button component={Link} href={at('letter')} variant={mayRefer ? 'default' : 'filled'}>
            {t('case-page:go.notify')}
          </Button>
          <Button component={Link} href={at('report')} variant="default">
            {t('case:report.open')}
          </Button>
        </Group>
      </Stack>
    </section>
  );
}
