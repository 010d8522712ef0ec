import { ask } from '../shared/api/prefetched-requests.js';
import type { components } from '../shared/api/schema.js';
import { AREAS } from '../areas.js';
import { homeOf, openTo } from '../shared/app/area.js';
import type { ScreenAt } from '../shared/app/area.js';
import { catalogueOf, preferred } from '../shared/app/catalogues.js';

/** What stands in an address where a screen's path has names; nothing where it is not that screen's. */
export function parametersOf(address: string, path: string): Record<string, string> | undefined {
  const [parts, names] = [address.split('/'), path.split('/')];
  const isNamed = (name: string | undefined) => name?.startsWith(':') === true;
  if (parts.length !== names.length || names.some((name, at) => !isNamed(name) && name !== parts[at])) return undefined;
  return Object.fromEntries(names.flatMap((name, at) => (isNamed(name) ? [[name.slice(1), parts[at] ?? '']] : [])));
}

/** What a screen asks first, asked while it is still being fetched or drawn. What fails here is asked again by the screen. */
export function askFor({ asks = [] }: ScreenAt, path: Record<string, string> = {}, within?: number): void {
  for (const { path: asksFor, query = {} } of asks) ask(asksFor, { path, query }, within).catch(() => undefined);
}

/** A browser loads its locale data for the first date and country name. It can do that while it waits for the network. */
function loadLocaleData(language: string): void {
  new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' }).format();
  new Intl.DisplayNames(language, { type: 'region' }).of('AL');
}

/** A screen with the folder of its area. */
export type ScreenOf = ScreenAt & { readonly folder: string };

/**
 * On a slow network what is fetched one after the other takes seconds: who is signed in, their screen and its words are fetched beside
 * the frame they will stand in. What fails here is fetched again, and its failure shown, by what needs it.
 */
export async function fetchAhead(): Promise<ScreenOf | undefined> {
  const language = preferred();
  const words = Promise.allSettled(['app', 'terms'].map(async (folder) => catalogueOf(folder, language)));
  const session = await ask('/auth/me');
  if (!session.ok) return undefined;
  const { roles } = (await session.json()) as components['schemas']['SignedInDto'];
  const areas = openTo(roles, AREAS);
  const address = location.pathname === '/' ? (homeOf(areas, roles) ?? '/') : location.pathname;
  for (const { folder, screens } of areas) {
    for (const screen of screens) {
      const parameters = parametersOf(address, screen.path);
      if (parameters === undefined) continue;
      askFor(screen, parameters);
      setTimeout(loadLocaleData, 0, language);
      await Promise.all([words, ...[folder, ...(screen.words ?? [])].map(async (name) => catalogueOf(name, language)), screen.load()]);
      return { ...screen, folder };
    }
  }
  return undefined;
}
