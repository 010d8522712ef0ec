import { dateLocaleOf } from '@safeguard/vocabulary/locale';
import { clearPrefetched, prefetch } from '../shared/api/prefetched-requests.js';
import type { components } from '../shared/api/schema.js';
import { AREAS } from '../areas.js';
import { homeOf, areasOpenTo } from '../shared/app/area.js';
import type { ScreenRoute, User } from '../shared/app/area.js';
import { catalogueOf, preferredLanguage } from '../shared/app/catalogues.js';
import { forgetUser, lastUser, rememberUser } from './last-user.js';

/** Returns the path parameters of an address, or undefined if it does not match the screen's path. */
export function parametersOf(address: string, path: string): Record<string, string> | undefined {
  const parts = address.split('/');
  const names = path.split('/');
  const isNamed = (name: string | undefined) => name?.startsWith(':') === true;
  if (parts.length !== names.length || names.some((name, at) => !isNamed(name) && name !== parts[at])) return undefined;
  return Object.fromEntries(names.flatMap((name, at) => (isNamed(name) ? [[name.slice(1), parts[at] ?? '']] : [])));
}

/** Prefetches a screen's first queries while it is loading or rendering. The screen retries any that fail. */
export function prefetchScreenData({ asks = [] }: ScreenRoute, path: Record<string, string> = {}, within?: number): void {
  const user = lastUser();
  for (const { path: asksFor, query: asked = {}, right } of asks) {
    const query = typeof asked === 'function' ? user && asked(user) : asked;
    const isAllowed = right === undefined || user?.rights.includes(right) === true;
    if (query !== undefined && isAllowed) prefetch(asksFor, { path, query }, within).catch(() => undefined);
  }
}

/**
 * Makes the browser load its locale data while the page waits for the network. Otherwise it would load the data on formatting the first
 * date or country name.
 */
function loadLocaleData(language: string): void {
  new Intl.DateTimeFormat(dateLocaleOf(language), { dateStyle: 'medium', timeStyle: 'short' }).format();
  new Intl.DisplayNames(language, { type: 'region' }).of('AL');
}

/** Safari has no idle callbacks. */
const whenIdle: (work: () => void) => unknown = 'requestIdleCallback' in globalThis ? requestIdleCallback : setTimeout;

const areFilesCached = (): boolean => 'serviceWorker' in navigator && navigator.serviceWorker.controller !== null;

/** A screen with the folder of its area. */
export type AreaScreen = ScreenRoute & { readonly folder: string };

/** Starts fetching the data, translations and code of the screen that the user sees at the current address. */
async function prefetchScreenOf(user: User, language: string): Promise<AreaScreen | undefined> {
  const areas = areasOpenTo(user, AREAS);
  const address = location.pathname === '/' ? (homeOf(areas, user) ?? '/') : location.pathname;
  for (const { folder, screens } of areas) {
    for (const screen of screens) {
      const parameters = parametersOf(address, screen.path);
      if (parameters === undefined) continue;
      // Rendering needs the files before the data. Unless they are cached, they get the browser's six connections first.
      if (areFilesCached()) prefetchScreenData(screen, parameters);
      else setTimeout(prefetchScreenData, 0, screen, parameters);
      whenIdle(() => loadLocaleData(language));
      await Promise.all([...[folder, ...(screen.words ?? [])].map(async (name) => catalogueOf(name, language)), screen.load()]);
      return { ...screen, folder };
    }
  }
  return undefined;
}

/** Fetches the signed-in user, and remembers their rights for the next visit. */
async function prefetchUser(): Promise<User | undefined> {
  const session = await prefetch('/auth/me');
  if (!session.ok) {
    if (lastUser() !== undefined) clearPrefetched();
    forgetUser();
    return undefined;
  }
  const user = (await session.json()) as components['schemas']['SignedInDto'];
  rememberUser(user);
  return user;
}

export interface FirstScreen {
  /** Undefined if nobody is signed in. */
  readonly user: Promise<User | undefined>;
  readonly screen: Promise<AreaScreen | undefined>;
}

/**
 * Fetches the signed-in user, their screen and its translations in parallel with the app shell. On a slow network, sequential requests
 * would take seconds. A returning user's screen does not even wait for the user. Anything that fails here is fetched again where it is
 * needed, and the error is shown there.
 */
export function prefetchFirstScreen(): FirstScreen {
  const language = preferredLanguage();
  const translations = Promise.allSettled(['app', 'terms'].map(async (folder) => catalogueOf(folder, language)));
  const expectedUser = lastUser();
  const expectedScreen = expectedUser && prefetchScreenOf(expectedUser, language).catch(() => undefined);
  const user = prefetchUser().catch(() => undefined);
  const screen = user.then(async (found) => {
    if (found === undefined) return undefined;
    const isExpected = expectedUser?.rights.join() === found.rights.join();
    return (await Promise.all([isExpected ? expectedScreen : prefetchScreenOf(found, language), translations]))[0];
  });
  return { user, screen: screen.catch(() => undefined) };
}
