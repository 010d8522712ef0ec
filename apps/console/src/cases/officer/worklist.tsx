import { Button, Group, NativeSelect, Stack, Text, TextInput } from '@mantine/core';
import { useDebouncedValue, useDisclosure } from '@mantine/hooks';
import { lazy, Suspense, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { Page } from '../../shared/ui/page.js';
import { ChoosableRow, heightOf, useWords } from './summary-row.js';
import type { Choosing, Chosen } from './summary-row.js';
import { countOf, isAuthority, narrowerThanView, queryOf, VIEWS } from './worklist-filter.js';
import type { Filter, View } from './worklist-filter.js';

// What the first look at the list does not need comes when it is needed.
const Filters = lazy(() => import('./filters.js'));
const Bulk = lazy(() => import('../bulk/bulk.js'));
const FirstReturn = lazy(() => import('./first-return.js'));
const RequestedDocuments = lazy(() => import('../samples/requested-documents.js'));

/** The returns of a view, portion by portion. */
function Filtered({
  filter,
  choosing,
  isFirst,
}: {
  readonly filter: Filter;
  readonly choosing: Choosing | undefined;
  readonly isFirst: boolean;
}) {
  const words = useWords();
  const { t } = words;
  const returns = api.useInfiniteQuery('get', '/api/returns', { params: { query: queryOf(filter) } }, BY_CURSOR);
  return (
    <Loaded query={returns}>
      {({ pages }) => (
        <LongList
          label={t('menu.worklist')}
          items={pages.flatMap((page) => page.items)}
          keyOf={(row) => row.caseRef}
          rowHeight={heightOf}
          more={returns}
          empty={isFirst ? <FirstReturn /> : t('worklist.empty')}
        >
          {(row) => <ChoosableRow row={row} words={words} choosing={choosing} />}
        </LongList>
      )}
    </Loaded>
  );
}

/** What is looked for may be a name: it is sent in a body, and stands in no address. */
function Found({ wanted, choosing }: { readonly wanted: string; readonly choosing: Choosing | undefined }) {
  const words = useWords();
  const { t } = words;
  const { roles } = useMe();
  const byName = isAuthority(roles);
  const purpose = roles.includes('monitor') ? 'oversight' : 'safeguard-review';
  const found = api.useQuery('post', '/api/returns/search', { body: { q: wanted, limit: 100, order: 'newest', purpose } }, { gcTime: 0 });
  return (
    <Loaded query={found}>
      {({ items, next, partial }) => (
        <>
          {(next !== null || partial) && <Text role="status">{t('worklist.more')}</Text>}
          <Stack gap={0} role="list" aria-label={t('worklist.find')}>
            {items.length === 0 && <Text c="dimmed">{t(byName ? 'worklist.not-found' : 'worklist.empty')}</Text>}
            {items.map((row) => (
              <div key={row.caseRef} role="listitem">
                <ChoosableRow row={row} words={words} choosing={choosing} />
              </div>
            ))}
          </Stack>
        </>
      )}
    </Loaded>
  );
}

/** How many returns there are of a view, with the filter that is on, as far as that is known. */
function useCounts(filter: Filter) {
  const format = useFormat();
  const query = narrowerThanView(filter);
  const { data } = api.useQuery('get', '/api/returns/counts', { params: { query } }, { enabled: isAuthority(useMe().roles) });
  return (view: View) => {
    const found = data && countOf(view, data);
    return found && { count: found.count, inWords: format.number(found.count) + (found.atLeast ? '+' : '') };
  };
}

/** What senior officers come for, whatever else they look at, and whatever that is narrowed to. */
function AwaitsMe({ show }: { readonly show: () => void }) {
  const { t } = useTranslation('officer');
  const waiting = useCounts({ view: 'second' })('second');
  if (waiting === undefined || waiting.count === 0) return null;
  return (
    <Button variant="light" w="fit-content" onClick={show}>
      {t('worklist.second', { count: waiting.inWords as unknown as number })}
    </Button>
  );
}

function AwaitsCopy() {
  const { data } = api.useQuery('get', '/api/document-calls');
  return <Suspense>{data !== undefined && data.items.length > 0 && <RequestedDocuments />}</Suspense>;
}

/** How the list was left: whoever comes back from a case finds it as it was. In memory alone, since what was looked for may be a name. */
let left: { readonly filter: Filter; readonly typed: string } = { filter: { view: 'mine' }, typed: '' };

const AFTER_TYPING_MS = 300;
const NOBODY: Chosen = new Map();

export function Screen() {
  const { t } = useTranslation('officer');
  const { roles } = useMe();
  const [filter, setFilter] = useState(left.filter);
  const [typed, setTyped] = useState(left.typed);
  useEffect(() => {
    left = { filter, typed };
  }, [filter, typed]);
  const [isFiltering, filtering] = useDisclosure();
  const [isChoosing, setChoosing] = useState(false);
  const [chosen, choose] = useState(NOBODY);
  const [wanted] = useDebouncedValue(typed.trim(), AFTER_TYPING_MS);
  const choosing = isChoosing ? { chosen, choose } : undefined;
  const stopChoosing = (): void => {
    setChoosing(false);
    choose(NOBODY);
  };
  /** Whatever is asked for last is shown: a search looks through all returns, and ends with the choice of a view or filter. */
  const look = (next: Filter): void => {
    setTyped('');
    setFilter(next);
  };
  const countOfView = useCounts(filter);
  const isFirst = Object.keys(narrowerThanView(filter)).length === 0 && countOfView('all')?.count === 0;
  const views = (Object.keys(VIEWS) as View[]).filter((view) => view !== 'second' || roles.includes('senior-officer'));
  return (
    <Page
      title={t('menu.worklist')}
      actions={
        isAuthority(roles) && (
          <Button component={Link} href="/returns/new">
            {t('menu.register')}
          </Button>
        )
      }
    >
      {roles.includes('senior-officer') && (filter.view !== 'second' || typed !== '') && <AwaitsMe show={() => look({ view: 'second' })} />}
      {isAuthority(roles) && <AwaitsCopy />}
      <Group align="flex-end" role="search">
        <NativeSelect
          label={t('worklist.show')}
          value={filter.view}
          data={views.map((value) => {
            const found = countOfView(value);
            return { value, label: t(`view.${value}`) + (found === undefined ? '' : ` (${found.inWords})`) };
          })}
          onChange={(event) => look({ ...filter, view: event.currentTarget.value as View })}
        />
        <TextInput
          label={t(isAuthority(roles) ? 'worklist.find-person' : 'worklist.find')}
          type="search"
          autoComplete="off"
          value={typed}
          maxLength={120}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
        <Button variant="default" aria-expanded={isFiltering} onClick={filtering.toggle}>
          {t('worklist.filter')}
        </Button>
        {isAuthority(roles) && (
          <Button variant="default" aria-pressed={isChoosing} onClick={isChoosing ? stopChoosing : () => setChoosing(true)}>
            {t(isChoosing ? 'worklist.select-end' : 'worklist.select')}
          </Button>
        )}
      </Group>
      <Suspense>
        {isFiltering && <Filters filter={filter} change={look} />}
        {isChoosing && (
          <>
            <Text role="status">{t('worklist.chosen', { count: chosen.size })}</Text>
            <Bulk cases={[...chosen.values()]} onDone={stopChoosing} />
          </>
        )}
      </Suspense>
      {typed !== '' && wanted.length >= 2 ? (
        <Found wanted={wanted} choosing={choosing} />
      ) : (
        <Filtered filter={filter} choosing={choosing} isFirst={isFirst} />
      )}
    </Page>
  );
}
