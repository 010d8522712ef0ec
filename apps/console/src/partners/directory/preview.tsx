import { Alert, Anchor, Button, List, Stack, Table, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { csvOf } from '../../shared/ui/csv.js';
import { download } from '../../shared/ui/download.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useTitles } from '../../shared/ui/titles.js';
import { WideTable } from '../../shared/ui/wide-table.js';
import { useReasonOf } from './reason.js';

type Import = components['schemas']['PartnerImportDto'];

const FIELDS = ['name', 'contactEmail', 'contactPhone', 'languages'] as const;
const SHOWN = 50;

/** Returns a readable name for a change: a field, a place or a service. */
function useChange() {
  const { t } = useTranslation('directory');
  const titleOf = useTitles();
  return (change: string): string => {
    const field = FIELDS.find((name) => name === change);
    if (field !== undefined) return t(`field.${field}`);
    return change.startsWith('place ') ? t('field.place', { name: change.slice('place '.length) }) : titleOf(change);
  };
}

function Changes({ partners }: { readonly partners: Import['partners'] }) {
  const { t } = useTranslation('directory');
  const changeOf = useChange();
  return (
    <WideTable label={t('changes')} head={[t('partner'), t('kind'), t('what')]}>
      {partners.slice(0, SHOWN).map(({ partnerId, name, kind, changes }) => (
        <Table.Tr key={partnerId}>
          <Table.Th scope="row">{name}</Table.Th>
          <Table.Td>{t(`kind.${kind}`)}</Table.Td>
          <Table.Td>{changes.map(changeOf).join(comma())}</Table.Td>
        </Table.Tr>
      ))}
    </WideTable>
  );
}

/** Lists each problem with its position in the file, so that the file's author can correct it. */
function Problems({ why, problems }: { readonly why: 'refused' | 'left-out'; readonly problems: Import['problems'] }) {
  const { t } = useTranslation('directory');
  const reasonOf = useReasonOf(why);
  if (problems.length === 0) return null;
  const title = t(why);
  const rows = problems.map((problem) => [problem.pointer, problem.rule, reasonOf(problem)] as const);
  return (
    <section aria-label={title}>
      <Title order={2} mb="xs">
        {title}
      </Title>
      <List size="sm" mb="xs">
        {rows.slice(0, SHOWN).map(([pointer, rule, reason]) => (
          <List.Item key={`${pointer} ${rule}`} style={{ overflowWrap: 'anywhere' }}>
            <bdi>{pointer}</bdi>: {reason}
          </List.Item>
        ))}
      </List>
      <Button
        variant="default"
        onClick={() =>
          download('partners-refused.csv', 'text/csv', csvOf([[t('column.place'), t('column.rule'), t('column.reason')], ...rows]))
        }
      >
        {t('keep')}
      </Button>
    </section>
  );
}

/** Previews what a partner file would change. */
export function Screen() {
  const { t } = useTranslation('directory');
  const format = useFormat();
  const { importId = '' } = useParams();
  const params = { path: { importId } };
  const found = api.useQuery('get', '/api/partners/imports/{importId}', { params });
  const apply = api.useMutation('post', '/api/partners/imports/{importId}/application');
  return (
    <Page title={t('preview')}>
      <Loaded query={found}>
        {({ created, changed, unchanged, refused, appliedAt, partners, problems, leftOut }) => (
          <Stack gap="lg">
            {appliedAt === null ? (
              <Text>
                {t('would', {
                  created: format.number(created),
                  changed: format.number(changed),
                  unchanged: format.number(unchanged),
                  refused: format.number(refused),
                })}
              </Text>
            ) : (
              <Alert color="green" role="status" title={t('applied', { when: format.time(appliedAt) })}>
                <Anchor component={Link} href="/partners">
                  {t('to-partners')}
                </Anchor>
              </Alert>
            )}
            {partners.length > 0 && <Changes partners={partners} />}
            {appliedAt === null && created + changed > 0 && (
              <Button w="fit-content" loading={apply.isPending} onClick={() => apply.mutate({ params })}>
                {t('apply')}
              </Button>
            )}
            {apply.error !== null && <ProblemNotice error={apply.error} isWrite />}
            <Problems why="refused" problems={problems} />
            <Problems why="left-out" problems={leftOut} />
          </Stack>
        )}
      </Loaded>
    </Page>
  );
}
