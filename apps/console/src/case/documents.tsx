import { Anchor, Box, Button, List, Text, Title } from '@mantine/core';
import { EVIDENCE_ISSUERS } from '@safeguard/vocabulary/evidence';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../api/client.js';
import { useMe } from '../app/person.js';
import { useFacts } from '../facts/facts.js';
import { isAuthority } from '../officer/worklist-filter.js';
import { useConcerned } from '../travellers/who-travels.js';
import { useAllPages } from '../ui/all-pages.js';
import { useFormat } from '../ui/format.js';
import { ProblemNotice } from '../ui/problem-notice.js';
import { TextForm } from '../ui/text-form.js';
import { AnyDocument } from './any-document.js';
import { EvidenceLinks } from './evidence-links.js';
import { useDirectory } from './issuing-partner.js';
import type { PlannedReturn } from './planned-return.js';

/** What others write for themselves is not among them: notes of senior officers, analysts and the data protection officer. */
const KINDS = Object.keys(EVIDENCE_ISSUERS).filter((kind) => !['EV-06', 'EV-29', 'EV-34'].includes(kind));

interface TakeBackProps {
  readonly planned: PlannedReturn;
  readonly evidenceId: string;
  /** Names the document, for people who hear the page. */
  readonly name: string;
}

/** A record that never should have counted: it stays on file and counts no more. */
function TakeBack({ planned: { caseRef, revision }, evidenceId, name }: TakeBackProps) {
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  const retract = api.useMutation('post', '/api/returns/{caseRef}/evidence/{evidenceId}/retraction');
  const params = { path: { caseRef, evidenceId }, header: { 'If-Match': `"${revision}"` } };
  if (!isOpen)
    return (
      <Button size="compact-xs" variant="subtle" aria-label={`${t('documents.take-back')}: ${name}`} onClick={() => setOpen(true)}>
        {t('documents.take-back')}
      </Button>
    );
  return (
    <TextForm
      name={`take back ${caseRef} ${evidenceId}`}
      label={t('documents.why')}
      description={t('documents.why-explained')}
      action={t('documents.take-back')}
      minLength={10}
      send={(reasons) => retract.mutateAsync({ params, body: { reasons } })}
    />
  );
}

/** Names of issuers are sealed like an identity: read when somebody asks, which is recorded, and kept no longer than they are shown. */
function useIssuers(planned: PlannedReturn) {
  const { caseRef } = planned;
  const { t } = useTranslation('case');
  const { whoOf } = useFacts();
  const [isAsked, setAsked] = useState(false);
  const params = { path: { caseRef }, query: { purpose: 'safeguard-review' as const } };
  const found = api.useQuery('get', '/api/returns/{caseRef}/identity', { params }, { enabled: isAsked, gcTime: 0 });
  const { partners, failure } = useDirectory(planned, isAsked);
  const issuerOf = (evidenceId: string, role: string): string => {
    if (!isAsked || found.data === undefined) return '';
    const { organisation, name, partnerId, unreadable } = found.data.issuers.find((each) => each['evidenceId'] === evidenceId) ?? {};
    if (unreadable === true) return ` · ${whoOf(role)}: ${t('documents.unreadable')}`;
    const listed = partners.find((each) => each.partnerId === partnerId);
    const named = [listed?.label, organisation === listed?.name ? undefined : organisation, name]
      .filter((part) => typeof part === 'string')
      .join(', ');
    return ` · ${whoOf(role)}: ${named === '' ? t('documents.issuer-unnamed') : named}`;
  };
  const out = partners.filter(({ isOut, isThere }) => isOut && isThere);
  const notices = (
    <>
      {out.map(({ partnerId, label }) => (
        <Text key={partnerId} size="sm" fw={600} mb="sm">
          {label}
        </Text>
      ))}
      {failure}
      {found.error !== null && <ProblemNotice error={found.error} retry={() => void found.refetch()} />}
    </>
  );
  return { isAsked, ask: () => setAsked(true), notices, issuerOf };
}

/** What is on record, until when it holds, and the files behind it. Opening a file is recorded. */
export function Documents({ planned }: { readonly planned: PlannedReturn }) {
  const { caseRef, evidence } = planned;
  const { nameOf } = useFacts();
  const whomOf = useConcerned(planned);
  const { t } = useTranslation('case');
  const format = useFormat();
  const { roles } = useMe();
  const { isAsked, ask, notices, issuerOf } = useIssuers(planned);
  const kept = api.useInfiniteQuery('get', '/api/returns/{caseRef}/files', { params: { path: { caseRef } } }, BY_CURSOR);
  useAllPages(kept); // the oldest come first: whoever looks for the newest sees all
  const files = kept.data?.pages.flatMap(({ items }) => items) ?? [];
  return (
    <section aria-labelledby="documents">
      <Title order={2} id="documents" mb="xs">
        {t('documents.title')}
      </Title>
      {evidence.length === 0 && <Text>{t('documents.none')}</Text>}
      <Box component="ul" className="entries" fz="sm" mb="sm">
        {evidence.map(({ evidenceId, kind, outcome, issuerRole, validFrom, validUntil, document, persons, counts }) => {
          const name = [nameOf(kind), whomOf({ persons })].filter((part) => part !== undefined).join(' · ');
          const [from, until] = [format.day(validFrom), validUntil === null ? t('documents.until-changed') : format.day(validUntil)];
          return (
            <li key={evidenceId}>
              <span>
                {name} · {t('documents.valid', { from, until })}
                {outcome === 'adverse' && ` · ${t('documents.against')}`}
                {!counts && ` · ${t('documents.other-plan')}`}
                {document !== null && ` · ${document}`}
                {issuerOf(evidenceId, issuerRole)}
              </span>
              <TakeBack planned={planned} evidenceId={evidenceId} name={name} />
            </li>
          );
        })}
      </Box>
      {isAuthority(roles) && !isAsked && evidence.length > 0 && (
        <Button size="compact-sm" variant="default" mb="sm" onClick={ask}>
          {t('documents.show-issuers')}
        </Button>
      )}
      {isAsked && notices}
      <AnyDocument planned={planned} kinds={KINDS} />
      {files.length > 0 && (
        <>
          <Text fw={600} mt="xs">
            {t('documents.files')}
          </Text>
          <List size="sm">
            {files.map(({ fileId, name, filedAt, unreadable }) => (
              <List.Item key={fileId}>
                <Anchor href={`/api/returns/${caseRef}/files/${fileId}?purpose=safeguard-review&show=true`} target="_blank" size="sm">
                  {name ?? t(unreadable === true ? 'documents.unreadable' : 'documents.no-name')}
                </Anchor>{' '}
                · {format.time(filedAt)}
              </List.Item>
            ))}
          </List>
        </>
      )}
      {kept.error !== null && <ProblemNotice error={kept.error} retry={() => void kept.refetch()} />}
      <EvidenceLinks caseRef={caseRef} />
    </section>
  );
}
