import { Button, Checkbox, Group, NativeSelect, Stack, Text, TextInput } from '@mantine/core';
import { EVIDENCE_ISSUERS, OWN_ACCOUNT, SAYS_UNTIL_WHEN } from '@safeguard/vocabulary/evidence';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../api/client.js';
import type { components } from '../api/schema.js';
import { fileDocument } from '../api/send-file.js';
import { useMe } from '../app/person.js';
import { useFacts } from '../facts/facts.js';
import { fieldError } from '../refusals/refusal.js';
import { personsOf, Whom } from '../travellers/whom.js';
import { useKept } from '../ui/kept.js';
import { ProblemNotice } from '../ui/problem-notice.js';
import { IssuingPartner } from './issuing-partner.js';
import { useAlsoFrom } from './missing-papers.js';
import type { PlannedReturn } from './planned-return.js';
import { useUnfiled } from './unfiled.js';

type Evidence = components['schemas']['EvidenceBody'];

interface Props {
  readonly planned: PlannedReturn;
  readonly kind: string;
  /** The one that a senior officer's note answers. */
  readonly safeguard?: string;
  /** Whoever opened the form goes on in it. */
  readonly autoFocus?: boolean;
  readonly onDone: () => void;
}

/** Written by a senior officer in their own account, and by nobody for them. */
export const SENIOR_NOTE = 'EV-34';

/** What is typed for a record, and the way to put it on file. */
function useRecord({ planned, kind, safeguard, onDone }: Props) {
  const { caseRef, revision } = planned;
  const add = api.useMutation('post', '/api/returns/{caseRef}/evidence');
  const queries = useQueryClient();
  const { roles } = useMe();
  const own = roles.flatMap((role) => OWN_ACCOUNT[role] ?? []);
  const issuers = EVIDENCE_ISSUERS[kind as keyof typeof EVIDENCE_ISSUERS];
  const [typed, keep, forget] = useKept(`evidence ${caseRef} ${kind}`, EMPTY);
  const issuerRole =
    typed.issuerRole === '' ? (issuers.find((issuer) => own.includes(issuer) || issuers.length === 1) ?? '') : typed.issuerRole;
  const mayBeOwn = own.some((issuer) => issuer === issuerRole);
  const also = useAlsoFrom(planned, kind)(issuerRole);
  // What was ticked for another issuer, or is needed no more, is not shown and not meant.
  const ticked = typed.also.filter((each) => also.includes(each));
  /** On record as it was typed: whoever tries again because the file did not arrive makes no second one. */
  const [recorded, setRecorded] = useState<{ readonly as: typeof typed; readonly evidenceIds: readonly string[] }>();
  const sayFailed = useUnfiled(caseRef, forget);
  const record = async (): Promise<readonly string[]> => {
    const { outcome, whom, validFrom, validUntil, document, partner, partnerId } = typed;
    const persons = personsOf(whom);
    const evidence = {
      ...(outcome === 'favourable' && ticked.length > 0 ? { kinds: [kind, ...ticked] } : { kind }),
      ...{ outcome, issuerRole, validFrom },
      // What somebody writes in their own account needs no paper.
      basis: mayBeOwn && (kind === SENIOR_NOTE || typed.isOwn) ? 'issued' : 'shown',
      ...(validUntil === '' ? {} : { validUntil }),
      ...(issuerRole === 'partner' ? { issuer: { organisation: partner.trim(), ...(partnerId === '' ? {} : { partnerId }) } } : {}),
      ...(document === '' ? {} : { document }),
      ...(persons.length === 0 ? {} : { persons }),
      ...(kind === SENIOR_NOTE && safeguard !== undefined ? { safeguards: [safeguard] } : {}),
    } as Evidence;
    const { evidenceIds } = await add.mutateAsync({
      params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
      body: { evidence: [evidence] },
    });
    setRecorded({ as: typed, evidenceIds });
    return evidenceIds;
  };
  const send = async (file: File | null): Promise<void> => {
    const evidenceIds = recorded?.as === typed ? recorded.evidenceIds : await record();
    sayFailed(undefined);
    if (file !== null) {
      await fileDocument(caseRef, file, evidenceIds).catch((error: unknown) => {
        sayFailed({ file, evidenceIds, error });
        throw error;
      });
      // The list of files was fetched when the record was there, and its file was not.
      void queries.invalidateQueries();
    }
    forget();
    onDone();
  };
  const isRecorded = recorded?.as === typed;
  const close = (): void => {
    sayFailed(undefined);
    if (isRecorded) forget();
    onDone();
  };
  return { add, issuers, issuerRole, mayBeOwn: mayBeOwn && kind !== SENIOR_NOTE, also, ticked, typed, keep, send, isRecorded, close };
}

/** Records a document that was shown, or what somebody finds themselves. The review is made anew by itself. */
export function EvidenceForm(props: Props) {
  const { planned, kind, autoFocus = false } = props;
  const { t } = useTranslation(['case', 'facts']);
  const { nameOf, whoOf } = useFacts();
  const { add, issuers, issuerRole, mayBeOwn, also, ticked, typed, keep, send, isRecorded, close } = useRecord(props);
  const [file, setFile] = useState<File | null>(null);
  const [error, setError] = useState<unknown>(null);
  const [isSending, setSending] = useState(false);
  const field = (name: Exclude<keyof typeof EMPTY, 'isOwn' | 'also'>) => ({
    value: typed[name],
    error: fieldError(add.error, `#/evidence/0/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <form
      aria-label={nameOf(kind)}
      onSubmit={(event) => {
        event.preventDefault();
        setError(null);
        setSending(true);
        void send(file)
          .catch(setError)
          .finally(() => setSending(false));
      }}
    >
      <Stack maw={480}>
        <NativeSelect
          {...field('outcome')}
          autoFocus={autoFocus}
          label={t('evidence.outcome')}
          required
          data={[
            { value: '', label: '' },
            { value: 'favourable', label: t('evidence.favourable') },
            { value: 'adverse', label: t('evidence.against') },
          ]}
        />
        <Whom planned={planned} value={typed.whom} onChange={(whom) => keep({ ...typed, whom })} />
        <NativeSelect
          {...field('issuerRole')}
          label={t('evidence.issuer')}
          required
          value={issuerRole}
          data={['', ...issuers].map((value) => ({ value, label: whoOf(value) }))}
        />
        {/* Should a partner be barred, somebody has to tell its papers from those of the others. */}
        {issuerRole === 'partner' && (
          <IssuingPartner
            planned={planned}
            partnerId={typed.partnerId}
            onChange={(partnerId, partner) => keep({ ...typed, partnerId, partner })}
          />
        )}
        {issuerRole === 'partner' && typed.partnerId === '' && (
          <TextInput {...field('partner')} label={t('evidence.partner')} required maxLength={200} />
        )}
        {mayBeOwn && (
          <Checkbox
            label={t('evidence.own')}
            checked={typed.isOwn}
            onChange={({ currentTarget }) => keep({ ...typed, isOwn: currentTarget.checked })}
          />
        )}
        <TextInput {...field('validFrom')} type="date" label={t('evidence.date')} required />
        {SAYS_UNTIL_WHEN.some((each) => each === kind) && (
          <TextInput {...field('validUntil')} type="date" label={t('facts:valid-until')} required={kind === 'EV-28'} />
        )}
        {typed.outcome === 'favourable' && also.length > 0 && (
          <Checkbox.Group label={t('evidence.also')} value={ticked} onChange={(chosen) => keep({ ...typed, also: chosen })}>
            <Stack gap="xs" mt="xs">
              {also.map((each) => (
                <Checkbox key={each} value={each} label={nameOf(each)} />
              ))}
            </Stack>
          </Checkbox.Group>
        )}
        <TextInput {...field('document')} label={t('evidence.document')} description={t('evidence.document-explained')} maxLength={200} />
        <TextInput
          type="file"
          label={t('evidence.file')}
          description={t('evidence.file-explained')}
          accept="application/pdf,image/*"
          onChange={(event) => setFile(event.currentTarget.files?.[0] ?? null)}
        />
        {error !== null && <ProblemNotice error={error} isWrite={!isRecorded} />}
        {error !== null && isRecorded && <Text>{t('evidence.file-refused')}</Text>}
        <Group>
          <Button type="submit" loading={isSending}>
            {t('evidence.save')}
          </Button>
          <Button variant="default" onClick={close}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

const EMPTY = {
  outcome: '',
  whom: '',
  issuerRole: '',
  partner: '',
  partnerId: '',
  isOwn: false,
  also: [] as readonly string[],
  validFrom: '',
  validUntil: '',
  document: '',
};
