import { Anchor, Group, NativeSelect } from '@mantine/core';
import { REFERRAL_STATES } from '@safeguard/vocabulary/referral';
import type { ReferralState } from '@safeguard/vocabulary/referral';
import { useTranslation } from 'react-i18next';
import { Link, Redirect } from 'wouter';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { useMechanisms } from '../../shared/app/mechanisms.js';
import { useMe } from '../../shared/app/person.js';
import { QueryErrors, Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { Caution, SideNote } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { useRemembered } from '../../shared/ui/remembered.js';
import { WorkList } from '../../shared/ui/work-list.js';
import { ReferenceLinks } from '../referral-mechanism/reference-links.js';
import { QueueRow } from './queue-row.js';
import { ReferralSearchResults, SearchForm } from './search.js';

const MAX_HELD_SHOWN = 20;

/** Returns that are held for an identity comparison are listed before any deadline. */
function HeldReturns() {
  const { t } = useTranslation('referral-queue');
  const held = api.useQuery('get', '/api/referral-matches', { params: { query: { holding: true, limit: MAX_HELD_SHOWN } } });
  if (held.data === undefined || held.data.items.length === 0) return <QueryErrors queries={[held]} />;
  return (
    <Caution title={t('held')}>
      <Group gap="0.25rem 1.5rem">
        {held.data.items.map(({ matchId, referralId, referralNumber, caseNumber }) => (
          <Anchor key={matchId} component={Link} href={`/referrals/${referralId}/returns`} c="inherit" size="sm" py={2} underline="always">
            <bdi>{referralNumber}</bdi> · <bdi>{caseNumber}</bdi>
          </Anchor>
        ))}
      </Group>
    </Caution>
  );
}

function ByDeadline({ state, names }: { readonly state: ReferralState | ''; readonly names: boolean }) {
  const { t } = useTranslation(['referral-queue', 'app']);
  const query = { ...(state !== '' && { state }), ...(names && { names }) };
  const queue = api.useInfiniteQuery('get', '/api/referrals', { params: { query } }, BY_CURSOR);
  // This is the identifiers' start screen, but they work on returns if no mechanism is set up.
  const isUnused = useMechanisms().data?.items.length === 0;
  return (
    <Loaded query={queue}>
      {({ pages }) => (
        <WorkList headings={[t('referral'), t('app:list.status'), t('app:list.next')]}>
          <LongList
            label={t('menu')}
            items={pages.flatMap(({ items }) => items)}
            keyOf={({ referralId }) => referralId}
            rowHeight={50}
            more={queue}
            empty={isUnused ? <Redirect to="/returns" replace /> : t('empty')}
          >
            {(item) => <QueueRow item={item} />}
          </LongList>
        </WorkList>
      )}
    </Loaded>
  );
}

/** The referrals that the user may open: urgent needs first, then by deadline. */
export function Screen() {
  const { t } = useTranslation(['referral-queue', 'referral', 'app']);
  const { may, userId } = useMe();
  const maySearch = may('referral.search');
  const isIdentifier = may('referral.decide');
  const [state, setState] = useRemembered<ReferralState | ''>('referral status', '');
  // Names are hidden by default for monitors and identifiers. Each name shown is a logged access, and an identifier's queue is long.
  const [names, setNames] = useRemembered('referral names', maySearch && !isIdentifier);
  const [searchText, setSearchText] = useRemembered('referral search', '');
  return (
    <Page title={t('menu')} isWide>
      {(isIdentifier || !maySearch) && <HeldReturns />}
      <Group align="flex-end" gap="xs">
        {maySearch && <SearchForm initial={searchText} onSearch={setSearchText} />}
        <NativeSelect
          label={t('app:list.status')}
          value={state}
          data={[
            { value: '', label: t('open') },
            ...REFERRAL_STATES.toReversed().map((value) => ({ value, label: t(`referral:state.${value}`) })),
          ]}
          onChange={({ currentTarget }) => setState(currentTarget.value as typeof state)}
        />
        {maySearch && (
          <label className="toggle">
            <input type="checkbox" checked={names} onChange={({ currentTarget }) => setNames(currentTarget.checked)} />
            {t('names')}
          </label>
        )}
      </Group>
      {searchText === '' ? (
        <ByDeadline state={state} names={names} />
      ) : (
        <ReferralSearchResults text={searchText}>{(item) => <QueueRow key={item.referralId} item={item} />}</ReferralSearchResults>
      )}
      <ReferenceLinks />
      {maySearch && (
        <SideNote>
          {t('account')}{' '}
          <code dir="ltr" style={{ userSelect: 'all', overflowWrap: 'anywhere' }}>
            {userId}
          </code>
        </SideNote>
      )}
    </Page>
  );
}
