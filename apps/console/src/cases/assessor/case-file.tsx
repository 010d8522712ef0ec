import { Anchor, Box, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useAllPages } from '../../shared/ui/all-pages.js';
import { Card } from '../../shared/ui/card.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import type { Assessment } from '../assessment/assessment-view.js';
import { tabPath } from '../case/case-tabs.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { travellersOf, useEvidenceSubjects, useTravellerLabel } from '../travellers/who-travels.js';
import { missingDocuments } from './missing-documents.js';

type File = components['schemas']['FileViewDto'];

interface Props {
  readonly planned: PlannedReturn;
  readonly assessment: Assessment;
}

/** Links to a file, or says whose consent is needed to open it. */
function FileLink({ planned, file }: { readonly planned: PlannedReturn; readonly file: File }) {
  const { t } = useTranslation(['assessor', 'case']);
  const travellers = travellersOf(planned);
  const labelOf = useTravellerLabel(travellers);
  const { fileId, name, state, needsConsentOf } = file;
  if (state === 'erased') return <div>{t('case:documents.erased')}</div>;
  if (needsConsentOf === undefined)
    return (
      <Anchor
        href={`/api/returns/${planned.caseRef}/files/${fileId}?purpose=safeguard-review&show=true`}
        target="_blank"
        display="block"
        underline="always"
        inherit
      >
        <bdi>{name ?? t('case:documents.no-name')}</bdi>
      </Anchor>
    );
  const whose = travellers.filter(({ personRef }) => needsConsentOf.includes(personRef)).map(labelOf);
  return (
    <div className="toned" data-tone="waiting">
      {t('file.needs-consent')}
      {travellers.length > 1 && whose.length > 0 && ` ${t('file.consent-of', { who: whose.join(comma()) })}`}
    </div>
  );
}

/** Lists the records that have a file, with every finding of a partner and every adverse one. A shared file appears once. */
function Documents({ planned, files }: { readonly planned: PlannedReturn; readonly files: readonly File[] }) {
  const { t } = useTranslation(['assessor', 'case']);
  const { nameOf, whoOf } = useFacts();
  const whomOf = useEvidenceSubjects(planned);
  const format = useFormat();
  const recordsOf = ({ evidenceIds }: File) => planned.evidence.filter(({ evidenceId }) => evidenceIds.includes(evidenceId));
  const withoutFile = planned.evidence.filter(
    ({ evidenceId, kind, issuerRole, outcome }) =>
      (outcome === 'adverse' || (issuerRole === 'partner' && kind !== 'EV-22')) &&
      !files.some(({ evidenceIds }) => evidenceIds.includes(evidenceId)),
  );
  const rows = [
    ...files.map((file) => ({ key: file.fileId, file, records: recordsOf(file) })),
    ...withoutFile.map((record) => ({ key: record.evidenceId, file: undefined, records: [record] })),
  ];
  if (rows.length === 0) return <Text size="sm">{t('file.none')}</Text>;
  return (
    <Box component="ul" className="entries" fz="sm" style={{ overflowWrap: 'anywhere' }}>
      {rows.map(({ key, file, records }) => {
        const [first] = records;
        const details = first === undefined ? [] : [whomOf(first), whoOf(first.issuerRole), format.day(first.validFrom)];
        return (
          <li key={key}>
            <div>
              <strong>{[...new Set(records.map(({ kind }) => nameOf(kind)))].join(comma())}</strong>{' '}
              {records.some(({ outcome }) => outcome === 'adverse') && (
                <StatusBadge tone="danger">{t('case:documents.against')}</StatusBadge>
              )}{' '}
              {first !== undefined && records.every(({ counts }) => !counts) && (
                <StatusBadge tone="waiting">{t('file.outdated')}</StatusBadge>
              )}
              <div className="dimmed">{details.filter((detail) => detail !== undefined).join(' · ')}</div>
              {file !== undefined && <FileLink planned={planned} file={file} />}
            </div>
          </li>
        );
      })}
    </Box>
  );
}

function Missing({ planned, assessment }: Props) {
  const { t } = useTranslation(['assessor', 'tasks']);
  const { nameOf, whoOf } = useFacts();
  const tasks = api.useQuery('get', '/api/returns/{caseRef}/tasks', { params: { path: { caseRef: planned.caseRef } } });
  return (
    <Loaded query={tasks}>
      {({ items }) => {
        const missing = missingDocuments(items, assessment.form, planned.evidence);
        if (missing.length === 0) return <Text size="sm">{t('missing.none')}</Text>;
        return (
          <>
            <SideNote>{t('missing.explained')}</SideNote>
            <Box component="ul" className="entries" fz="sm">
              {missing.map(({ kind, state, issuer, isRequested }) => (
                <li key={kind}>
                  <div>
                    <strong>{nameOf(kind)}</strong>
                    <div className="dimmed">
                      {issuer !== undefined && `${whoOf(issuer)} · `}
                      {isRequested ? t('tasks:status.requested') : t(`tasks:record.${state}`)}
                    </div>
                  </div>
                </li>
              ))}
            </Box>
          </>
        );
      }}
    </Loaded>
  );
}

/** What an assessor reads before writing: the case's documents, and those that are still missing. */
export function CaseFile({ planned, assessment }: Props) {
  const { t } = useTranslation(['assessor', 'case']);
  const { caseRef } = planned;
  const files = api.useInfiniteQuery('get', '/api/returns/{caseRef}/files', { params: { path: { caseRef } } }, BY_CURSOR);
  useAllPages(files);
  const link = (
    <Anchor component={Link} href={tabPath(caseRef, 'documents')} size="sm">
      {t('file.all')}
    </Anchor>
  );
  return (
    <div className="cards not-on-paper">
      <Card id="case-documents" title={t('case:documents.title')} aside={link}>
        <SideNote>{t('file.logged')}</SideNote>
        <Loaded query={files}>{({ pages }) => <Documents planned={planned} files={pages.flatMap(({ items }) => items)} />}</Loaded>
      </Card>
      <Card id="missing-documents" title={t('missing')}>
        <Missing planned={planned} assessment={assessment} />
      </Card>
    </div>
  );
}
