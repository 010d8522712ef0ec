import { Alert, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ActionButton } from '../../shared/form/action-button.js';
import { Confirmation } from '../../shared/ui/notes.js';
import { optionsOf } from '../../shared/form/fields.js';
import { useFormat } from '../../shared/ui/format.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { QuotedReasons } from '../case/quoted-reasons.js';
import type { Call } from './call.js';

export function CallReports({ reports }: Pick<Call, 'reports'>) {
  const { t } = useTranslation(['call', 'terms']);
  const format = useFormat();
  return reports.map(({ whose, recordedAt, tookPlace, isCorrected, changes }) => (
    <div key={recordedAt}>
      <Text size="sm" fw={isCorrected ? 400 : 600}>
        {[t(`terms:who.${whose as 'officer'}`), t('reportedAt', { when: format.time(recordedAt) }), t(tookPlace ? 'held' : 'missed')].join(
          ' · ',
        )}{' '}
        {isCorrected && <StatusBadge tone="neutral">{t('corrected')}</StatusBadge>}
      </Text>
      {changes !== null && <QuotedReasons reasons={changes} size="sm" />}
    </div>
  ));
}

/** Lets either side report on the call. `isDue` says that a call was arranged and awaits this report. */
export function NewCallReport({ caseRef, isDue }: { readonly caseRef: string; readonly isDue: boolean }) {
  const { t } = useTranslation(['call', 'facts']);
  const [sent, setSent] = useState<{ readonly isDanger: boolean }>();
  const answers = optionsOf(['yes', 'no'], (value) => t(`facts:value.${value}`));
  return (
    <>
      {sent?.isDanger === false && <Confirmation>{t('reported')}</Confirmation>}
      {sent?.isDanger === true && (
        <Alert color="orange" role="status">
          {t('warned')}
        </Alert>
      )}
      <ActionButton
        label={t('report')}
        right="call.report"
        button={{ variant: isDue && sent === undefined ? 'filled' : 'default' }}
        isCancellable
        path="/api/returns/{caseRef}/call/report"
        params={{ caseRef }}
        title={t('report')}
        fields={[
          { name: 'tookPlace', kind: 'yes-no', label: t('tookPlace'), options: answers },
          { name: 'changes', kind: 'text', label: t('changes'), hint: t('readers'), isOptional: true },
          { name: 'reportsDanger', kind: 'flag', label: t('danger') },
        ]}
        submit={t('send')}
        onDone={(_, values) => setSent({ isDanger: values['reportsDanger'] === true })}
      />
    </>
  );
}
