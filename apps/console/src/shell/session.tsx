import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { api, useSessionOf } from '../shared/api/client.js';
import { problemOf } from '../shared/api/problem.js';
import { Loading } from '../shared/ui/loading.js';
import { Console } from './console.js';
import { SignInRequired } from './sign-in-required.js';
import { Person } from '../shared/app/person.js';
import type { Me } from '../shared/app/person.js';
import { SessionNotice } from './session-notice.js';
import { beginAnew } from './signed-out.js';

const ASKED_EVERY_MS = 30_000;
/** While the server is not reached: the page goes on by itself soon after it is. */
const TRIED_EVERY_MS = 5_000;

/** Keys that one person alone gets: two of an organisation may have the same name. There are several while they are being changed. */
let whoseScreens: Me['keepingKeys'] | undefined;

/** Whoever signs in beside a page of somebody else begins anew, with nothing that the other one saw or typed. */
const isSomebodyElse = ({ keepingKeys }: Me): boolean => whoseScreens?.some((key) => keepingKeys.includes(key)) === false;

/**
 * Nobody: the way to sign in. Somebody: the console. Somebody whose session ended: the console as it was, with everything
 * typed in it, hidden behind a notice that lets them sign in beside it.
 */
export function SignedIn() {
  const queries = useQueryClient();
  const session = api.useQuery(
    'get',
    '/auth/me',
    {},
    {
      refetchInterval: ({ state: { error } }) => (error !== null && problemOf(error) === undefined ? TRIED_EVERY_MS : ASKED_EVERY_MS),
      // A page that nobody looks at still sends what was written without a network: it has to know by whom.
      refetchIntervalInBackground: true,
      networkMode: 'always',
      retry: false,
      refetchOnReconnect: 'always',
      refetchOnWindowFocus: 'always',
    },
  );
  const me = session.data;
  useSessionOf({
    csrfToken: me?.csrfToken,
    // The answer that it has ended comes to this question too: one on its way is not asked again, or it would be for ever.
    onEnded: () => void queries.invalidateQueries({ queryKey: ['get', '/auth/me'] }, { cancelRefetch: false }),
  });
  useEffect(() => {
    if (me === undefined) return;
    if (isSomebodyElse(me)) beginAnew();
    else whoseScreens = me.keepingKeys;
  }, [me]);
  /** While it is asked again, it is still the last answer. */
  const [failure, setFailure] = useState<unknown>(null);
  if (session.error !== null && session.error !== failure) setFailure(session.error);
  // Until somebody is in again: pulling the cable must not bring back what was hidden.
  const [hasEnded, setEnded] = useState(false);
  if (hasEnded ? session.isSuccess : problemOf(session.error)?.status === 401) setEnded(!hasEnded);
  if (me === undefined)
    return failure === null ? <Loading /> : <SignInRequired because={failure} askAgain={() => void session.refetch()} />;
  if (isSomebodyElse(me)) return <Loading />;
  return (
    <Person value={me}>
      <SessionNotice me={me} hasEnded={hasEnded} askAgain={() => void session.refetch()} />
      <Console />
    </Person>
  );
}
