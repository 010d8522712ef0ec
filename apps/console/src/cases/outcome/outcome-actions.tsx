import { Button, Group, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { ApiForm } from '../../shared/form/api-form.js';
import { Card } from '../../shared/ui/card.js';
import { SideNote } from '../../shared/ui/notes.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { useMayRefer } from '../case/referring.js';
import { RefusalProgress } from '../case/refusal-progress.js';
import { DocumentPreview } from '../decision-document/document-preview.js';
import { useNextTask } from '../tasks/next-task.js';
import { ProtectionOutcomeForm, UnreachableForm } from './after-refusal-forms.js';

interface Props {
  readonly planned: PlannedReturn;
}

const REFUSAL = { outcome: 'refuse', referForProtection: true } as const;

export function Refusal({ planned }: Props) {
  const { t } = useTranslation(['outcome', 'case', 'case-page']);
  const { caseRef, revision } = planned;
  return (
    <Card title={t('case:decision.title')}>
      <ApiForm
        path="/api/returns/{caseRef}/decision"
        params={{ caseRef }}
        revision={revision}
        draftName={`refusal ${caseRef}`}
        hint={t('refusal.explained')}
        needsProof
        fields={[
          {
            name: 'reasons',
            kind: 'reasons',
            label: t('case:decision.reasons'),
            hint: t('case:decision.reasons-explained'),
          },
        ]}
        fixed={REFUSAL}
        submit={t('case-page:go.refuse')}
      >
        {({ reasons = '' }) => (
          <>
            <SideNote>{t('case:decision.kept')}</SideNote>
            <DocumentPreview planned={planned} body={{ ...REFUSAL, reasons: (reasons as string).trim() }} />
          </>
        )}
      </ApiForm>
      <SideNote>{t('correct')}</SideNote>
    </Card>
  );
}

/** Offers the next task, because other tasks can continue while a bar is pending. */
export function Waiting({ planned }: Props) {
  const { t } = useTranslation(['outcome', 'case', 'case-page']);
  const task = useNextTask(planned);
  return (
    <Card title={t('case:safeguard.way')}>
      <Text size="sm">{t('waiting.explained')}</Text>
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
    </Card>
  );
}

export function AfterRefusal({ planned }: Props) {
  const { t } = useTranslation(['outcome', 'case', 'case-page']);
  const mustNotify = planned.turn.about === 'refused';
  const hasOutcome = planned.afterRefusal?.outcome !== null;
  const mayRefer = useMayRefer(planned);
  const at = (page: string): string => `/returns/${planned.caseRef}/${page}`;
  return (
    <div className="cards">
      <Card id="next" title={t('case:safeguard.way')}>
        <div role="status">
          <RefusalProgress planned={planned} />
        </div>
        <Text size="sm">
          {hasOutcome ? t('protection.correct', { menu: t('case:other.title'), action: t('case:other.mistake') }) : t('refused.outside')}
        </Text>
        {mayRefer && <Text size="sm">{t('case-page:referral.hint')}</Text>}
        <Group>
          {mayRefer && (
            <Button component={Link} href={at('refer')}>
              {t('case-page:referral.refer')}
            </Button>
          )}
          <Button component={Link} href={at('letter')} variant={mayRefer || !mustNotify ? 'default' : 'filled'}>
            {t(mustNotify ? 'case-page:go.notify' : 'case:decision.letter')}
          </Button>
        </Group>
        {mustNotify && <UnreachableForm planned={planned} />}
      </Card>
      {!hasOutcome && (
        <Card title={t('protection.title')}>
          <ProtectionOutcomeForm planned={planned} />
        </Card>
      )}
    </div>
  );
}
