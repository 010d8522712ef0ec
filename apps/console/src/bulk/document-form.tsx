import { Button, Group, NativeSelect, SimpleGrid, Stack, TextInput } from '@mantine/core';
import { EVIDENCE_ISSUERS, EVIDENCE_KIND_CODES } from '@safeguard/vocabulary/evidence';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { client } from '../api/client.js';
import type { components } from '../api/schema.js';
import { fileDocument } from '../api/send-file.js';
import { useFacts } from '../facts/facts.js';
import { useKept } from '../ui/kept.js';
import { aboutThese, EachOutcome, orThrow, useEach } from './each.js';
import type { Chosen } from './each.js';

const EMPTY = { kind: '', issuerRole: '', outcome: '', validFrom: '', document: '' };
/** Not what is about one person alone, nor what somebody writes in their own account. */
const SHARED = EVIDENCE_KIND_CODES.filter((kind) => !['EV-17', 'EV-18', 'EV-28', 'EV-34'].includes(kind));
type Kind = (typeof EVIDENCE_KIND_CODES)[number];

/** One document that proves the same for several cases: a country opinion, the minutes of a conference, one paper of a family. */
export function DocumentForm({ cases, onDone }: { readonly cases: readonly Chosen[]; readonly onDone: () => void }) {
  const { t } = useTranslation(['bulk', 'case']);
  const { nameOf, whoOf } = useFacts();
  const [typed, setTyped, forget] = useKept(`document ${aboutThese(cases)}`, EMPTY);
  const [file, setFile] = useState<File | null>(null);
  const { run, outcomes, isRunning, isFixed } = useEach();
  const end = (): void => {
    forget();
    onDone();
  };
  /** Sent once, and then put behind the records of the other cases. */
  const filed = useRef<{ readonly caseRef: string; readonly fileId: string }>(undefined);
  /** Records that exist already: who tries again because the file did not arrive makes no second one. */
  const recorded = useRef(new Map<string, readonly string[]>());
  const field = (key: keyof typeof EMPTY) => ({
    label: key === 'outcome' ? t('case:evidence.outcome') : t(key),
    value: typed[key],
    disabled: isFixed,
    onChange: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) => {
      recorded.current.clear();
      setTyped({ ...typed, [key]: currentTarget.value });
    },
  });
  const recordIn = async (caseRef: string): Promise<readonly string[]> => {
    const { kind, issuerRole, outcome, validFrom, document } = typed;
    const evidence = {
      ...{ kind, issuerRole, validFrom, outcome, basis: 'shown' },
      ...(document === '' ? {} : { document }),
    } as components['schemas']['EvidenceBody'];
    const { evidenceIds } = await orThrow(
      client.POST('/api/returns/{caseRef}/evidence', { params: { path: { caseRef } }, body: { evidence: [evidence] } }),
    );
    recorded.current.set(caseRef, evidenceIds);
    return evidenceIds;
  };
  const record = async ({ caseRef }: Chosen): Promise<void> => {
    const evidenceIds = recorded.current.get(caseRef) ?? (await recordIn(caseRef));
    if (file === null) return;
    const first = filed.current;
    if (first === undefined) filed.current = { caseRef, fileId: await fileDocument(caseRef, file, evidenceIds) };
    else
      await orThrow(
        client.POST('/api/returns/{caseRef}/files/{fileId}/attachments', {
          params: { path: first },
          body: { cases: [{ caseRef, evidenceIds: [...evidenceIds] }] },
        }),
      );
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void run(cases, record).then((isDone) => (isDone ? end() : undefined));
      }}
    >
      <Stack>
        <SimpleGrid cols={{ base: 1, sm: 2 }}>
          <NativeSelect
            {...field('kind')}
            required
            data={[{ value: '', label: '' }, ...SHARED.map((value) => ({ value, label: nameOf(value) }))]}
          />
          <NativeSelect
            {...field('issuerRole')}
            required
            data={['', ...(typed.kind === '' ? [] : EVIDENCE_ISSUERS[typed.kind as Kind])].map((value) => ({
              value,
              label: whoOf(value),
            }))}
          />
          {/* Nothing is chosen beforehand: a document against the return would count for it in every case. */}
          <NativeSelect
            {...field('outcome')}
            required
            data={[
              { value: '', label: '' },
              { value: 'favourable', label: t('case:evidence.favourable') },
              { value: 'adverse', label: t('case:evidence.against') },
            ]}
          />
          <TextInput type="date" required {...field('validFrom')} />
          <TextInput {...field('document')} maxLength={200} />
          <TextInput
            type="file"
            label={t('file')}
            disabled={isFixed}
            onChange={({ currentTarget }) => {
              filed.current = undefined;
              setFile(currentTarget.files?.[0] ?? null);
            }}
          />
        </SimpleGrid>
        <EachOutcome outcomes={outcomes} />
        <Group>
          <Button type="submit" loading={isRunning}>
            {t('attach')}
          </Button>
          <Button variant="default" onClick={end}>
            {t('close')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
