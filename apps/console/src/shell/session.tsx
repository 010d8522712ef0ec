import { useQueryClient } from '@tanstack/react-query';
import type { QueryClient } from '@tanstack/react-query';
import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, useSessionOf } from '../shared/api/client.js';
import { problemOf } from '../shared/api/problem.js';
import { restoreDrafts } from '../shared/offline/device-drafts.js';
import { EncryptedStorage } from '../shared/ui/encrypted-storage.js';
import { Loading } from '../shared/ui/loading.js';
import { Console } from './console.js';
import { SignInRequired } from './sign-in-required.js';
import { replacesEnglish } from '../shared/app/catalogues.js';
import { SignedInUser } from '../shared/app/person.js';
import type { Me } from '../shared/app/person.js';
import type { Right } from '../shared/app/area.js';
import { SessionNotice } from './session-notice.js';
import { restartConsole } from './signed-out.js';

const POLL_INTERVAL_MS = 30_000;
/** The poll interval while the server is unreachable or a demonstration is loading, so that the page soon shows when that ends. */
const RETRY_INTERVAL_MS = 5_000;

/** Identifies this page's user by their storage keys, because names are not unique. A user has several keys during key rotation. */
let pageUserKeys: Me['keepingKeys'] | undefined;

/** If a different user signs in, the page restarts without the previous user's data or input. */
const isDifferentUser = ({ keepingKeys }: Me): boolean => pageUserKeys?.some((key) => keepingKeys.includes(key)) === false;

/** Reads the prefetched session and restores its drafts, so that the first render shows the screen and not two loading indicators. */
export async function preloadSession(queries: QueryClient): Promise<void> {
  const me = await queries.query(api.queryOptions('get', '/auth/me', {}, { networkMode: 'always', retry: false }));
  pageUserKeys = me.keepingKeys;
  await restoreDrafts(new EncryptedStorage(me.keepingKeys, me.keepingMark));
}

/** Switches to the organisation's language where that applies. Returns false until it has, so that no form starts in English. */
function useOrganisationLanguage(me: Me | undefined): boolean {
  const { i18n } = useTranslation();
  const language = me?.organisationLanguage;
  const awaited = replacesEnglish(language) && i18n.language !== language ? language : undefined;
  useEffect(() => {
    if (awaited !== undefined) void i18n.changeLanguage(awaited);
  }, [awaited, i18n]);
  return awaited === undefined;
}

/**
 * Shows the sign-in page or, to a signed-in user, the console. When a session ends, the console keeps its input but is hidden. A notice
 * then lets the user sign in again in another tab.
 */
export function SignedIn() {
  const queries = useQueryClient();
  const session = api.useQuery(
    'get',
    '/auth/me',
    {},
    {
      refetchInterval: ({ state: { error, data } }) =>
        (error !== null && problemOf(error) === undefined) || data?.isLoadingHistory === true ? RETRY_INTERVAL_MS : POLL_INTERVAL_MS,
      // A background tab still sends what was written offline, so it must know who is signed in.
      refetchIntervalInBackground: true,
      networkMode: 'always',
      retry: false,
      refetchOnReconnect: 'always',
      refetchOnWindowFocus: 'always',
    },
  );
  const me = session.data;
  const user = useMemo(() => me && { ...me, may: (right: Right) => me.rights.includes(right) }, [me]);
  const hasLanguage = useOrganisationLanguage(me);
  useSessionOf({
    csrfToken: me?.csrfToken,
    renewToken: async () => {
      const { data } = await session.refetch();
      return data === undefined || data.userId !== me?.userId ? undefined : data.csrfToken;
    },
    // This query also gets the 401 that calls `onEnded`. Restarting a request in flight would loop forever.
    onEnded: () => void queries.invalidateQueries({ queryKey: ['get', '/auth/me'] }, { cancelRefetch: false }),
  });
  useEffect(() => {
    if (me === undefined) return;
    if (isDifferentUser(me)) restartConsole();
    else pageUserKeys = me.keepingKeys;
  }, [me]);
  /** Keeps the last error during a refetch. */
  const [failure, setFailure] = useState<unknown>(null);
  if (session.error !== null && session.error !== failure) setFailure(session.error);
  // Stays true until a sign-in succeeds, so that going offline cannot reveal the hidden page.
  const [hasEnded, setEnded] = useState(false);
  if (hasEnded ? session.isSuccess : problemOf(session.error)?.status === 401) setEnded(!hasEnded);
  if (me === undefined)
    return failure === null ? <Loading /> : <SignInRequired because={failure} askAgain={() => void session.refetch()} />;
  if (isDifferentUser(me) || !hasLanguage) return <Loading />;
  return (
    <SignedInUser value={user}>
      <SessionNotice me={me} hasEnded={hasEnded} askAgain={() => void session.refetch()} />
      <Console />
    </SignedInUser>
  );
}
