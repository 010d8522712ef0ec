import { Alert, Anchor, Button, Group, List, Progress, Stack, Table, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link, useLocation, useParams } from 'wouter';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { TextList } from '../../shared/ui/text-list.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { WideTable } from '../../shared/ui/wide-table.js';
import { useFieldName } from './case-changes.js';
import { chosenFileOf } from './chosen-files.js';
import { FirstRows } from './first-rows.js';
import { JobCases, UpdateCounts } from './job-cases.js';
import { useReasonOf } from './reason.js';
import { RefusedRows } from './refused-rows.js';
import { useWarning } from './warning.js';

type Job = components['schemas']['JobDto'];
const RUNNING: readonly Job['status'][] = ['queued', 'reading', 'applying'];
const POLL_INTERVAL_MS = 1_000;
/** Shorter waits are not reported, because every large file pauses between batches. */
const STALLED_AFTER_MS = 15_000;

function Counts({ rows, update }: Pick<Job, 'rows' | 'update'>) {
  const { t } = useTranslation('imports');
  const format = useFormat();
  return (
    <List>
      {(['read', 'accepted', 'known', 'refused', 'applied'] as const).map((key) => (
        <List.Item key={key}>
          {t(`rows.${key}`)}: <strong>{format.number(key === 'accepted' ? rows.accepted - rows.known : rows[key])}</strong>
        </List.Item>
      ))}
      {update !== null && <UpdateCounts update={update} />}
    </List>
  );
}

/** A refusal names the file's own column title, or else the field. */
const FILE_NUMBER_FIELDS = ['fileNumber', 'externalReferences'];

/** Every refused cell, by row and column, with the rule it broke. */
function Refusals({ jobId }: { readonly jobId: string }) {
  const reasonOf = useReasonOf();
  const fieldName = useFieldName();
  const { t } = useTranslation('imports');
  const refusals = api.useInfiniteQuery(
    'get',
    '/api/jobs/intake/{jobId}/refusals',
    { params: { path: { jobId }, query: { limit: 50 } } },
    BY_CURSOR,
  );
  return (
    <TitledSection id="refused" title={t('refused')}>
      <RefusedRows jobId={jobId} />
      <Loaded query={refusals}>
        {({ pages }) => (
          <WideTable label={t('refused')} head={[t('row'), t('column'), t('rule')]}>
            {pages.flatMap(({ items }) =>
              items.map(({ row, column, rule, detail }) => (
                <Table.Tr key={`${row} ${column} ${rule}`}>
                  <Table.Td>{row}</Table.Td>
                  <Table.Td>{FILE_NUMBER_FIELDS.includes(column) ? t('first.number') : fieldName(column)}</Table.Td>
                  <Table.Td>{reasonOf({ rule, detail })}</Table.Td>
                </Table.Tr>
              )),
            )}
          </WideTable>
        )}
      </Loaded>
      {refusals.hasNextPage && (
        <Button variant="default" loading={refusals.isFetchingNextPage} onClick={() => void refusals.fetchNextPage()}>
          {t('more')}
        </Button>
      )}
    </TitledSection>
  );
}

/** Warns that a job has stalled. Compares two server timestamps, because this device's clock may be wrong. */
function StalledNotice({ job: { waiting, changedAt } }: { readonly job: Job }) {
  const { t } = useTranslation('imports');
  const format = useFormat();
  if (waiting === null || Date.parse(changedAt) - Date.parse(waiting.since) < STALLED_AFTER_MS) return null;
  return <Text role="status">{t('waiting', { since: format.time(waiting.since), part: waiting.for })}</Text>;
}

function Preview({ job }: { readonly job: Job }) {
  const { jobId, status, rows, update, warnings } = job;
  const { t } = useTranslation(['imports', 'import-mapping']);
  const [, navigate] = useLocation();
  const warningOf = useWarning();
  const params = { path: { jobId } };
  const apply = api.useMutation('post', '/api/jobs/intake/{jobId}/application');
  const cancel = api.useMutation('post', '/api/jobs/intake/{jobId}/cancellation');
  const error = apply.error ?? cancel.error;
  const done = rows.accepted === 0 ? 100 : Math.round((100 * (rows.applied + rows.known)) / rows.accepted);
  return (
    <Stack>
      <Text role="status" fw={600}>
        {t(`status.${status as 'done'}`)}
      </Text>
      {status === 'applying' && <Progress value={done} aria-label={t('status.applying')} animated />}
      <StalledNotice job={job} />
      <Counts rows={rows} update={status === 'cancelled' ? null : update} />
      {warnings.length > 0 && (
        <Alert color={job.mayMissDanger === true ? 'red' : 'yellow'} role="region" title={t('import-mapping:warnings')}>
          <TextList size="sm" style={{ overflowWrap: 'anywhere' }} items={warnings.map((warning) => warningOf(warning))} />
        </Alert>
      )}
      {error !== null && <ProblemNotice error={error} isWrite />}
      <Group>
        {status === 'previewed' && (rows.accepted + (update?.changed ?? 0) > 0 || job.mayMissDanger === true) && (
          <Button loading={apply.isPending} onClick={() => apply.mutate({ params })}>
            {update === null ? t('apply', { count: rows.accepted - rows.known }) : t('apply-update')}
          </Button>
        )}
        {status === 'previewed' && chosenFileOf(jobId)?.mapping !== undefined && (
          <Button
            variant="default"
            onClick={() =>
              void cancel.mutateAsync({ params }).then(
                () => navigate(`/imports?again=${jobId}`),
                () => undefined,
              )
            }
          >
            {t('import-mapping:change')}
          </Button>
        )}
        {(status === 'previewed' || status === 'applying') && (
          <Button variant="default" loading={cancel.isPending} onClick={() => cancel.mutate({ params })}>
            {t('cancel')}
          </Button>
        )}
        {status === 'done' && (update?.waiting ?? 0) > 0 && (
          <Button component={Link} href="/imports/changes">
            {t('changes.review')}
          </Button>
        )}
        {status === 'done' && (
          <Anchor component={Link} href="/returns">
            {t('to-list')}
          </Anchor>
        )}
      </Group>
      {update !== null && (status === 'previewed' || status === 'done') && <JobCases key={status} jobId={jobId} update={update} />}
      {status === 'previewed' && rows.accepted > rows.known && <FirstRows jobId={jobId} />}
      {rows.refused > 0 && <Refusals jobId={jobId} />}
    </Stack>
  );
}

/** Previews a file and its refused rows. After the user applies it, shows the import's progress. */
export function Screen() {
  const { t } = useTranslation('imports');
  const { jobId = '' } = useParams();
  const job = api.useQuery(
    'get',
    '/api/jobs/intake/{jobId}',
    { params: { path: { jobId } } },
    { refetchInterval: ({ state: { data } }) => (data !== undefined && RUNNING.includes(data.status) ? POLL_INTERVAL_MS : false) },
  );
  return (
    <Page title={t('preview')}>
      <Loaded query={job}>{(found) => <Preview job={found} />}</Loaded>
    </Page>
  );
}
