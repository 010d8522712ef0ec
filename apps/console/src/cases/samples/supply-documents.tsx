import { Alert, Anchor, Button, Checkbox, Paper, Stack, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { supplyCopy } from '../../shared/api/send-file.js';
import { reasonsField } from '../../shared/form/fields.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { useFacts } from '../../shared/facts/facts.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { useEvidenceSubjects } from '../travellers/who-travels.js';
import { useFormat } from '../../shared/ui/format.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { ActionButton } from '../../shared/form/action-button.js';

type Planned = components['schemas']['ReturnView'];
type Call = components['schemas']['DocumentCallView'];

function SupplyForm({ caseRef, callId, onDone }: { readonly caseRef: string; readonly callId: string; readonly onDone: () => void }) {
  const { t } = useTranslation('samples');
  const [file, setFile] = useState<File | null>(null);
  const [isRedacted, setRedacted] = useState(false);
  const [isSending, setSending] = useState(false);
  const [error, setError] = useState<unknown>();
  const send = async (): Promise<void> => {
    if (file === null) return;
    setSending(true);
    setError(undefined);
    try {
      await supplyCopy(caseRef, callId, file, isRedacted);
      onDone();
    } catch (problem) {
      setError(problem);
    } finally {
      setSending(false);
    }
  };
  return (
    <CheckedForm error={error} onSubmit={() => void send()}>
      <Stack maw={560}>
        <TextInput
          type="file"
          label={t('supply.file')}
          required
          onChange={({ currentTarget }) => setFile(currentTarget.files?.[0] ?? null)}
        />
        <Checkbox
          label={t('supply.redacted')}
          description={t('supply.redacted-explained')}
          checked={isRedacted}
          onChange={({ currentTarget }) => setRedacted(currentTarget.checked)}
        />
        <Button type="submit" w="fit-content" loading={isSending}>
          {t('supply')}
        </Button>
      </Stack>
    </CheckedForm>
  );
}

/**
 * Identifies the requested document exactly. A mother's and her child's documents can be of the same kind, and only the consent of the
 * document's subject is checked.
 */
function RequestedRecord({ planned, call }: { readonly planned: Planned; readonly call: Call }) {
  const { t } = useTranslation('samples');
  const { nameOf, whoOf } = useFacts();
  const whomOf = useEvidenceSubjects(planned);
  const format = useFormat();
  const organisationOf = useOrganisationName();
  const { evidenceId, organisation, dueAt, overdue, suppliedAt } = call;
  const record = planned.evidence.find((each) => each.evidenceId === evidenceId);
  const parts = record && [nameOf(record.kind), whomOf(record), whoOf(record.issuerRole), format.day(record.validFrom), record.document];
  return (
    <>
      <Text fw={600}>{parts?.filter((part) => typeof part === 'string').join(' · ') ?? t('taken-back')}</Text>
      <Text size="sm" mb="xs">
        {organisationOf(organisation)} ·{' '}
        {suppliedAt === null ? t(overdue ? 'overdue' : 'due', { when: format.day(dueAt) }) : format.time(suppliedAt)}
      </Text>
    </>
  );
}

function SentCopy({ call: { caseRef, callId }, suppliedAt }: { readonly call: Call; readonly suppliedAt: string }) {
  const { t } = useTranslation('samples');
  return (
    <Stack gap="xs" align="flex-start">
      <Anchor href={`/api/returns/${caseRef}/document-calls/${callId}/copy?purpose=safeguard-review&show=true`} target="_blank">
        {t('copy')}
      </Anchor>
      <ActionButton
        label={t('withdraw')}
        button={{ size: 'compact-sm' }}
        path="/api/returns/{caseRef}/document-calls/{callId}/withdrawal"
        params={{ caseRef, callId }}
        fields={reasonsField('reasons', t('withdraw.why'), { hint: t('withdraw.explained') })}
        name={suppliedAt}
        fixed={{ suppliedAt }}
      />
    </Stack>
  );
}

/** Lists the documents that a monitor has requested. The authority sends anonymised copies and can withdraw a wrong one. */
export function SupplyDocuments({ planned }: { readonly planned: Planned }) {
  const { caseRef } = planned;
  const { t } = useTranslation('samples');
  const calls = api.useQuery('get', '/api/returns/{caseRef}/document-calls', { params: { path: { caseRef } } });
  if (calls.error !== null) return <ProblemNotice error={calls.error} retry={() => void calls.refetch()} />;
  return (['wanted', 'sent'] as const).map((part) => {
    const shown = (calls.data?.items ?? []).filter(({ suppliedAt }) => (suppliedAt === null ? 'wanted' : 'sent') === part);
    if (shown.length === 0) return null;
    return (
      <TitledSection key={part} id={`copies-${part}`} title={t(part)}>
        {shown.map((call) =>
          call.suppliedAt !== null ? (
            <Paper key={call.callId} withBorder p="md" mb="xs">
              <RequestedRecord planned={planned} call={call} />
              <SentCopy key={call.suppliedAt} call={call} suppliedAt={call.suppliedAt} />
            </Paper>
          ) : (
            <Alert key={call.callId} color={call.overdue ? 'red' : 'blue'} variant="outline" c="var(--mantine-color-text)" mb="xs">
              <RequestedRecord planned={planned} call={call} />
              <SupplyForm caseRef={caseRef} callId={call.callId} onDone={() => void calls.refetch()} />
            </Alert>
          ),
        )}
      </TitledSection>
    );
  });
}
