import { Checkbox, Fieldset, Stack, Text, Title } from '@mantine/core';
import { EVIDENCE_KINDS } from '@safeguard/vocabulary/evidence';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { uploadEvidenceFile } from '../../shared/api/send-file.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { useMe } from '../../shared/app/person.js';
import { useFacts } from '../../shared/facts/facts.js';
import { FormButtons } from '../../shared/form/form-buttons.js';
import { PersonPicker } from '../travellers/person-picker.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { ownIssuersOf } from '../../shared/app/evidence-roles.js';
import { FileField } from './file-field.js';
import { useOtherKindsFromIssuer } from './missing-evidence.js';
import {
  EMPTY_EVIDENCE,
  issuersOf,
  EvidenceDates,
  EvidenceIssuer,
  EvidenceOutcome,
  EvidenceReference,
  toEvidenceBody,
} from './evidence-fields.js';
import type { PlannedReturn } from './planned-return.js';
import { useFailedUploads } from './failed-uploads.js';
import { SuspensionWarning } from './suspension-warning.js';

type Evidence = components['schemas']['EvidenceBody'];

interface Props {
  readonly planned: PlannedReturn;
  readonly kind: string;
  /** The safeguard that a senior officer's note addresses. */
  readonly safeguard?: string;
  /** Moves the focus into the form when it opens. */
  readonly autoFocus?: boolean;
  readonly onDone: () => void;
}

/** Only a senior officer can record this note, using their own account. */
export const SENIOR_NOTE = 'EV-34';

const DAY_MS = 86_400_000;

/**
 * A favourable record that is valid from today through the travel dates preserves an approval (`isAdditive` in intake). Any other record
 * suspends it.
 */
function isRenewal(kind: string, { outcome, validFrom, validUntil }: typeof EMPTY_EVIDENCE, { travelWindow }: PlannedReturn): boolean {
  if (outcome !== 'favourable') return false;
  const { validDays } = EVIDENCE_KINDS[kind as keyof typeof EVIDENCE_KINDS];
  const from = Date.parse(validFrom);
  const until = validUntil === '' ? from + (validDays ?? Infinity) * DAY_MS : Date.parse(validUntil);
  // A date that has not been entered yet parses as NaN, so comparisons with it are false.
  return !(from > Date.now() || until < Date.parse(travelWindow?.latest ?? ''));
}

/** Holds the draft of an evidence record and saves it. */
function useEvidenceDraft({ planned, kind, safeguard, onDone }: Props) {
  const { caseRef, revision } = planned;
  const queries = useQueryClient();
  const own = ownIssuersOf(useMe());
  const issuers = issuersOf(kind);
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft(`evidence ${caseRef} ${kind}`, EMPTY);
  const add = api.useMutation('post', '/api/returns/{caseRef}/evidence', sendsDraft);
  const issuerRole =
    draft.issuerRole === '' ? (issuers.find((issuer) => own.includes(issuer) || issuers.length === 1) ?? '') : draft.issuerRole;
  const mayBeOwn = own.includes(issuerRole);
  const also = useOtherKindsFromIssuer(planned, kind)(issuerRole);
  // Ignores kinds that were ticked for another issuer or are no longer needed, because they are not shown.
  const ticked = draft.also.filter((each) => also.includes(each));
  /** Remembers the saved draft, so that retrying a failed upload does not create a second record. */
  const [recorded, setRecorded] = useState<{ readonly as: typeof draft; readonly evidenceIds: readonly string[] }>();
  const reportFailedUpload = useFailedUploads(caseRef, clearDraft);
  const record = async (): Promise<readonly string[]> => {
    const evidence = {
      ...(draft.outcome === 'favourable' && ticked.length > 0 ? { kinds: [kind, ...ticked] } : { kind }),
      ...toEvidenceBody({ ...draft, issuerRole }, draft.whom),
      // A record that users issue from their own account needs no document.
      basis: mayBeOwn && (kind === SENIOR_NOTE || draft.isOwn) ? 'issued' : 'shown',
      ...(kind === SENIOR_NOTE && safeguard !== undefined ? { safeguards: [safeguard] } : {}),
    } as Evidence;
    const { evidenceIds } = await add.mutateAsync({
      params: { path: { caseRef }, version: revision },
      body: { evidence: [evidence] },
    });
    setRecorded({ as: draft, evidenceIds });
    return evidenceIds;
  };
  const send = async (file: File | null): Promise<void> => {
    const evidenceIds = recorded?.as === draft ? recorded.evidenceIds : await record();
    reportFailedUpload(undefined);
    if (file !== null) {
      await uploadEvidenceFile(caseRef, file, evidenceIds).catch((error: unknown) => {
        reportFailedUpload({ file, evidenceIds, error });
        throw error;
      });
      // Refetch the file list, which was last fetched after the record was saved but before the upload.
      void queries.invalidateQueries();
    }
    clearDraft();
    onDone();
  };
  const isRecorded = recorded?.as === draft;
  const close = (): void => {
    reportFailedUpload(undefined);
    if (isRecorded) clearDraft();
    onDone();
  };
  return {
    add,
    issuerRole,
    mayBeOwn: mayBeOwn && kind !== SENIOR_NOTE,
    also,
    ticked,
    typed: draft,
    keep: saveDraft,
    send,
    isRecorded,
    close,
  };
}

/** Records a document that was presented, or the user's own finding. A new review follows automatically. */
export function EvidenceForm(props: Props) {
  const { planned, kind, autoFocus = false } = props;
  const { t } = useTranslation('case');
  const { nameOf } = useFacts();
  const { add, issuerRole, mayBeOwn, also, ticked, typed: draft, keep: saveDraft, send, isRecorded, close } = useEvidenceDraft(props);
  const [file, setFile] = useState<File | null>(null);
  const [error, setError] = useState<unknown>(null);
  const [isSending, setSending] = useState(false);
  const fields = { kind, paper: { ...draft, issuerRole }, error: add.error, change: (part: object) => saveDraft({ ...draft, ...part }) };
  return (
    <CheckedForm
      error={isRecorded ? null : error}
      aria-label={nameOf(kind)}
      onSubmit={() => {
        setError(null);
        setSending(true);
        void send(file)
          .catch(setError)
          .finally(() => setSending(false));
      }}
    >
      <Stack maw={480}>
        <Title order={3}>{nameOf(kind)}</Title>
        <Fieldset variant="unstyled" disabled={isSending || isRecorded}>
          <Stack>
            <EvidenceOutcome {...fields} autoFocus={autoFocus} />
            <PersonPicker planned={planned} value={draft.whom} onChange={(whom) => saveDraft({ ...draft, whom })} />
            <EvidenceIssuer {...fields} destination={planned.facts['destinationCountry']} />
            {mayBeOwn && (
              <Checkbox
                label={t('evidence.own')}
                checked={draft.isOwn}
                onChange={({ currentTarget }) => saveDraft({ ...draft, isOwn: currentTarget.checked })}
              />
            )}
            <EvidenceDates {...fields} onFile={planned.evidence} />
            {draft.outcome === 'favourable' && also.length > 0 && (
              <Checkbox.Group label={t('evidence.also')} value={ticked} onChange={(chosen) => saveDraft({ ...draft, also: chosen })}>
                <Stack gap="xs" mt="xs">
                  {also.map((each) => (
                    <Checkbox key={each} value={each} label={nameOf(each)} />
                  ))}
                </Stack>
              </Checkbox.Group>
            )}
            <EvidenceReference {...fields} hasFile={file !== null} />
          </Stack>
        </Fieldset>
        <FileField onFile={setFile} disabled={isSending} />
        {draft.outcome !== '' && !isRenewal(kind, draft, planned) && <SuspensionWarning planned={planned} />}
        {isRecorded && error !== null && <ProblemNotice error={error} />}
        {error !== null && isRecorded && <Text>{t('evidence.file-refused')}</Text>}
        <FormButtons submit={t('evidence.save')} cancel={t('cancel')} isPending={isSending} onCancel={close} />
      </Stack>
    </CheckedForm>
  );
}

const EMPTY = { ...EMPTY_EVIDENCE, whom: '', isOwn: false, also: [] as readonly string[] };
