import { Anchor, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useFormat } from '../../shared/ui/format.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { CallForm } from './call-form.js';

/** Lists a case's evidence records for a monitor, with any requested copies. */
export function Documents({ planned }: { readonly planned: components['schemas']['ReturnView'] }) {
  const { caseRef, evidence } = planned;
  const { t } = useTranslation('samples');
  const { nameOf, whoOf } = useFacts();
  const format = useFormat();
  const { data } = api.useQuery('get', '/api/returns/{caseRef}/document-calls', { params: { path: { caseRef } } });
  const callFor = (evidenceId: string) => data?.items.find((call) => call.evidenceId === evidenceId);
  return (
    <TitledSection id="documents" title={t('documents')}>
      {evidence.length === 0 && <Text c="dimmed">{t('documents.none')}</Text>}
      <ul className="entries">
        {evidence.map(({ evidenceId, kind, issuerRole, validFrom }) => {
          const call = callFor(evidenceId);
          return (
            <li key={evidenceId}>
              <span>
                {nameOf(kind)} · {whoOf(issuerRole)} · {format.day(validFrom)}
              </span>
              {call === undefined && <CallForm caseRef={caseRef} evidenceId={evidenceId} name={nameOf(kind)} />}
              {call?.suppliedAt === null && <Text size="sm">{t(call.overdue ? 'overdue' : 'due', { when: format.day(call.dueAt) })}</Text>}
              {typeof call?.suppliedAt === 'string' && (
                <Anchor href={`/api/returns/${caseRef}/document-calls/${call.callId}/copy?purpose=oversight&show=true`} target="_blank">
                  {t('copy')}
                </Anchor>
              )}
            </li>
          );
        })}
      </ul>
    </TitledSection>
  );
}
