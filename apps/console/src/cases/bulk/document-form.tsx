import { Fieldset, NativeSelect, Stack, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useQueries } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, client } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { uploadEvidenceFile } from '../../shared/api/send-file.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { FormButtons } from '../../shared/form/form-buttons.js';
import { FileField } from '../case/file-field.js';
import {
  EMPTY_EVIDENCE,
  EvidenceDates,
  EvidenceIssuer,
  EvidenceOutcome,
  EvidenceReference,
  toEvidenceBody,
} from '../case/evidence-fields.js';
import { useFacts } from '../../shared/facts/facts.js';
import { companionsOf } from '../travellers/who-travels.js';
import { PersonPicker } from '../travellers/person-picker.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { selectionKey, OutcomeList, orThrow, useBulkAction } from './bulk-action.js';
import type { SelectedCase } from './bulk-action.js';

const EMPTY = { ...EMPTY_EVIDENCE, kind: '', whom: {} as Readonly<Record<string, string>> };
/**
 * Evidence kinds that concern a place, a household, a journey or a joint conference. Every other kind is about one person, or is that
 * person's statement.
 */
const SHAREABLE_KINDS = ['EV-03', 'EV-04', 'EV-05', 'EV-06', 'EV-22', 'EV-31'];

interface Props {
  readonly cases: readonly SelectedCase[];
  readonly destination: string;
  readonly onDone: () => void;
}

/** Records one document for several returns to the same country. */
export function DocumentForm({ cases, destination, onDone }: Props) {
  const { t } = useTranslation(['bulk', 'travellers', 'case']);
  const { nameOf } = useFacts();
  const [draft, saveDraft, clearDraft] = useDraft(`document ${selectionKey(cases)}`, EMPTY);
  const [file, setFile] = useState<File | null>(null);
  const { run, outcomes, unread, isRunning, isFixed } = useBulkAction(cases);
  const { kind, whom } = draft;
  // Each case is fetched, because the list does not include accompanying persons.
  const found = useQueries({
    queries: cases.map(({ caseRef }) =>
      api.queryOptions('get', '/api/returns/{caseRef}', { params: { path: { caseRef } } }, { enabled: kind !== '' }),
    ),
  });
  const withCompanions = found.flatMap(({ data }) => data ?? []).filter((planned) => companionsOf(planned).length > 0);
  const end = (): void => {
    clearDraft();
    onDone();
  };
  /** The file is uploaded once, and then attached to the other cases' records. */
  const uploadedFile = useRef<{ readonly caseRef: string; readonly fileId: string }>(undefined);
  /** Remembers the saved records, so that retrying a failed upload creates no duplicates and can change only the file. */
  const [recorded, setRecorded] = useState<ReadonlyMap<string, readonly string[]>>(new Map());
  const withoutFile = isRunning ? [] : [...recorded.keys()].filter((caseRef) => outcomes.get(caseRef) !== true);
  const change = (part: Partial<typeof EMPTY>): void => saveDraft({ ...draft, ...part });
  const fields = { kind, paper: draft, change };
  const recordIn = async ({ caseRef, revision }: SelectedCase): Promise<readonly string[]> => {
    const shown = found[cases.findIndex((each) => each.caseRef === caseRef)];
    if (shown?.data === undefined) throw shown?.error as unknown;
    // Send the revision that was shown, because the user chose whom the document concerns from that revision's travellers.
    const version = Math.min(revision, shown.data.revision);
    const about = companionsOf(shown.data).length > 0 ? (whom[caseRef] ?? '') : '';
    const evidence = { kind, basis: 'shown', ...toEvidenceBody(draft, about) } as components['schemas']['EvidenceBody'];
    const { evidenceIds } = await orThrow(
      client.POST('/api/returns/{caseRef}/evidence', { params: { path: { caseRef }, version }, body: { evidence: [evidence] } }),
    );
    setRecorded((before) => new Map(before).set(caseRef, evidenceIds));
    return evidenceIds;
  };
  const record = async ({ caseRef, revision }: SelectedCase): Promise<void> => {
    const evidenceIds = recorded.get(caseRef) ?? (await recordIn({ caseRef, revision }));
    if (file === null) return;
    const first = uploadedFile.current;
    if (first === undefined) uploadedFile.current = { caseRef, fileId: await uploadEvidenceFile(caseRef, file, evidenceIds) };
    else
      await orThrow(
        client.POST('/api/returns/{caseRef}/files/{fileId}/attachments', {
          params: { path: first },
          body: { cases: [{ caseRef, evidenceIds: [...evidenceIds] }] },
        }),
      );
  };
  return (
    <CheckedForm onSubmit={() => void run(record).then((isDone) => (isDone ? end() : undefined))}>
      <Stack>
        <Fieldset variant="unstyled" disabled={isRunning || recorded.size > 0}>
          <Stack maw={480}>
            <NativeSelect
              label={t('kind')}
              description={t('kind-explained')}
              required
              value={kind}
              data={[{ value: '', label: '' }, ...SHAREABLE_KINDS.map((value) => ({ value, label: nameOf(value) }))]}
              onChange={({ currentTarget }) => change({ kind: currentTarget.value, issuerRole: '', validUntil: '' })}
            />
            <EvidenceOutcome {...fields} />
            {kind !== '' && <EvidenceIssuer {...fields} destination={destination} />}
            <EvidenceDates {...fields} onFile={found.flatMap(({ data }) => data?.evidence ?? [])} />
            <EvidenceReference {...fields} hasFile={file !== null} />
          </Stack>
        </Fieldset>
        <FileField onFile={setFile} disabled={isFixed} />
        {withCompanions.map((planned) => (
          <Fieldset
            key={planned.caseRef}
            maw={480}
            legend={t('case', { reference: caseNumberOf(planned.caseRef) })}
            disabled={isRunning || recorded.has(planned.caseRef)}
          >
            <PersonPicker
              planned={planned}
              value={whom[planned.caseRef] ?? ''}
              onChange={(one) => change({ whom: { ...whom, [planned.caseRef]: one } })}
            />
          </Fieldset>
        ))}
        <OutcomeList outcomes={outcomes} unread={unread} />
        {withoutFile.map((caseRef) => (
          <Text key={caseRef} size="sm">
            {t('case', { reference: caseNumberOf(caseRef) })} {t('case:evidence.file-refused')}
          </Text>
        ))}
        <FormButtons
          submit={t('attach')}
          cancel={t('close')}
          isPending={isRunning || found.some(({ isLoading }) => isLoading)}
          onCancel={end}
        />
      </Stack>
    </CheckedForm>
  );
}
