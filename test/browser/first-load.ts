import type { Role } from '@safeguard/contracts';
import { readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { fileOf } from './catalogue-files.js';

export const BUILT = 'dist/console';

interface Chunk {
  readonly file: string;
  readonly name?: string;
  readonly imports?: readonly string[];
  readonly css?: readonly string[];
}

interface Area {
  readonly folder: string;
  readonly guide?: true;
  readonly worksOffline?: true;
  readonly screens: readonly { readonly path: string; readonly load: () => Promise<unknown> }[];
}

/** A chunk with everything that must be there before it runs. */
function needed(manifest: Readonly<Record<string, Chunk>>, name: string, into: Set<string>): void {
  const chunk = manifest[name];
  if (chunk === undefined) throw new Error(`no chunk ${name}`);
  if (into.has(chunk.file)) return;
  for (const file of [chunk.file, ...(chunk.css ?? [])]) into.add(file);
  for (const imported of chunk.imports ?? []) needed(manifest, imported, into);
}

/** What the console itself routes by; its types are checked with a configuration of their own. */
const ofConsole = async <T>(file: string): Promise<T> => (await import(pathToFileURL(resolve('apps/console/src', file)).href)) as T;

/** Every file that comes before somebody of this role has done anything: the frame, where they arrive, its words, the first steps, the news. */
export async function firstLoadOf(role: Role, language: string): Promise<ReadonlySet<string>> {
  const [{ AREAS }, { homeOf, openTo }] = await Promise.all([
    ofConsole<{ AREAS: readonly Area[] }>('areas.ts'),
    ofConsole<{
      openTo: (roles: readonly Role[], areas: readonly Area[]) => readonly Area[];
      homeOf: (areas: readonly Area[], roles: readonly Role[]) => string;
    }>('shared/app/area.ts'),
  ]);
  const areas = openTo([role], AREAS);
  const home = homeOf(areas, [role]);
  const area = areas.find(({ screens }) => screens[0]?.path === home);
  const [, module = ''] = /import\(['"]([^'"]+)\.js['"]\)/.exec(String(area?.screens[0]?.load)) ?? [];
  if (area === undefined || module === '') throw new Error(`nobody knows where ${role} arrives`);
  const screen = relative('apps/console', join(fileOf(area.folder, language), '../..', `${module}.tsx`));
  const folders = new Set(['app', 'terms', area.folder, screen.split('/')[2]]);
  const manifest = JSON.parse(readFileSync(join(BUILT, '.vite/manifest.json'), 'utf8')) as Readonly<Record<string, Chunk>>;
  const preloaded = Object.keys(manifest).filter((key) => ['frame', 'common'].includes(manifest[key]?.name ?? ''));
  const files = new Set<string>();
  for (const chunk of [
    ...['index.html', ...preloaded, 'src/alerts/alerts/notice.tsx', screen],
    ...(area.guide === true ? ['src/shell/guide.tsx'] : []),
    ...(area.worksOffline === true ? ['src/partners/partner/unsent.tsx'] : []),
    ...(screen === 'src/countries/world/countries.tsx' ? ['src/countries/world/world-map.tsx'] : []),
    ...(language === 'sq' ? ['src/shared/app/albanian.ts'] : []),
    ...[...folders].map((folder) => relative('apps/console', fileOf(String(folder), language))),
  ])
    needed(manifest, chunk, files);
  return files;
}

/** From then on a phone is given what the console needs without a network (`install.ts`). */
const INSTALLS_AFTER_MS = 3_000;

/** Files that a page has loaded beside these when it was opened. */
export async function loadedBeside(page: Page, files: ReadonlySet<string>): Promise<string[]> {
  await page.waitForLoadState('networkidle');
  const loaded = await page.evaluate<string[]>(`performance.getEntriesByType('resource')
    .filter(({ startTime }) => startTime < ${String(INSTALLS_AFTER_MS)}).map(({ name }) => new URL(name).pathname.slice(1))`);
  return loaded.filter((file) => file.startsWith('assets/') && !files.has(file));
}
