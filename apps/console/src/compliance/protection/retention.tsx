import { Anchor, Button, Code, Group, List, Paper, Stack, Text, Title } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useAccountName } from '../../shared/ui/account-names.js';

type Erasure = components['schemas']['ErasureView'];

/** One erasure with its proof: the digest of the key that was destroyed. */
function ErasureCard({ erasure }: { readonly erasure: Erasure }) {
  const { t } = useTranslation('protection');
  const accountName = useAccountName();
  const format = useFormat();
  const confirm = api.useMutation('post', '/api/erasures/{erasureId}/confirmation');
  const { erasureId, caseRef, part, cause, askedAt, commitment, keyDestroyedAt, confirmedAt, confirmedBy } = erasure;
  const name = t('case', { reference: caseNumberOf(caseRef) });
  return (
    <Paper withBorder p="sm" mb="xs">
      <Group justify="space-between" align="flex-start">
        <Stack gap={2} miw={0}>
          <Text fw={600}>{name}</Text>
          <Text size="sm">
            {t(`part.${part}`)} · {t(`cause.${cause}`)} · {format.day(askedAt)}
          </Text>
          <Text size="sm">{keyDestroyedAt === null ? t('key.not-yet') : t('key.destroyed', { when: format.time(keyDestroyedAt) })}</Text>
          {erasure.isKeyBack && <Text size="sm">{t('key.back')}</Text>}
          {commitment !== null && (
            <Code style={{ overflowWrap: 'anywhere', whiteSpace: 'normal' }} title={t('proof')}>
              {commitment}
            </Code>
          )}
          {confirmedAt !== null && (
            <Text size="sm">{t('confirmed', { who: accountName(confirmedBy ?? ''), when: format.day(confirmedAt) })}</Text>
          )}
        </Stack>
        {keyDestroyedAt !== null && confirmedAt === null && (
          <Button
            variant="default"
            loading={confirm.isPending}
            aria-label={`${t('confirm')}: ${name}`}
            onClick={() => confirm.mutate({ params: { path: { erasureId } } })}
          >
            {t('confirm')}
          </Button>
        )}
      </Group>
      {confirm.error !== null && <ProblemNotice error={confirm.error} isWrite />}
    </Paper>
  );
}

interface CasesProps {
  readonly title: string;
  readonly none: string;
  readonly cases: readonly (readonly [caseRef: string, said: string])[];
}

function Cases({ title, none, cases }: CasesProps) {
  const { t } = useTranslation('protection');
  return (
    <section aria-label={title}>
      <Title order={2} mb="xs">
        {title}
      </Title>
      {cases.length === 0 && <Text c="dimmed">{none}</Text>}
      <List>
        {cases.map(([caseRef, description]) => (
          <List.Item key={caseRef}>
            <Anchor component={Link} href={`/one-person?case=${caseRef}`} underline="always">
              {t('case', { reference: caseNumberOf(caseRef) })}
            </Anchor>
            : {description}
          </List.Item>
        ))}
      </List>
    </section>
  );
}

function Held() {
  const { t } = useTranslation('protection');
  const heldCases = api.useInfiniteQuery(
    'get',
    '/api/erasures',
    { params: { query: { limit: 100 } } },
    {
      pageParamName: 'heldCursor',
      initialPageParam: null,
      getNextPageParam: ({ heldNext }: components['schemas']['ErasurePage']) => heldNext,
    },
  );
  return (
    <Loaded query={heldCases}>
      {({ pages }) => (
        <div>
          <Cases
            title={t('held')}
            none={heldCases.hasNextPage ? '' : t('held.none')}
            cases={pages.flatMap(({ held }) => held).map(({ caseRef, hold }) => [caseRef, t(`hold.${hold}`)])}
          />
          {heldCases.hasNextPage && (
            <Button variant="default" mt="xs" loading={heldCases.isFetchingNextPage} onClick={() => void heldCases.fetchNextPage()}>
              {t('held.more')}
            </Button>
          )}
        </div>
      )}
    </Loaded>
  );
}

/** Lists the cases due for erasure, those retained beyond their time and why, and completed erasures. */
export function Screen() {
  const { t } = useTranslation('protection');
  const format = useFormat();
  const erasures = api.useInfiniteQuery('get', '/api/erasures', { params: { query: {} } }, BY_CURSOR);
  return (
    <Page title={t('menu.retention')}>
      <Text>{t('retention.explained')}</Text>
      <Loaded query={erasures}>
        {({ pages }) => (
          <>
            <Cases
              title={t('due')}
              none={t('due.none')}
              cases={pages[0]?.due.map(({ caseRef, erasedFrom }) => [caseRef, format.day(erasedFrom)]) ?? []}
            />
            <Held />
            <Title order={2}>{t('erased')}</Title>
            <LongList
              label={t('erased')}
              items={pages.flatMap((page) => page.items)}
              keyOf={({ erasureId }) => erasureId}
              rowHeight={140}
              more={erasures}
              empty={t('erased.none')}
            >
              {(erasure) => <ErasureCard erasure={erasure} />}
            </LongList>
          </>
        )}
      </Loaded>
    </Page>
  );
}
