import type { Area } from '../shared/app/area.js';

/** The name of the cache from which `public/sw.js` serves the console's own files. */
const CACHE_NAME = 'console';

/** Caches the files loaded so far, so that the next visit starts at once. These areas are cached completely, so that they open offline. */
async function install(areas: readonly Area[]): Promise<void> {
  const ofAreas = areas.flatMap(({ screens, parts = [] }) => [...screens.map(({ load }) => load), ...parts]);
  if (areas.length > 0) await Promise.all([...ofAreas, () => import('./user-settings.js')].map((load) => load()));
  await navigator.serviceWorker.register('/sw.js');
  await navigator.serviceWorker.ready;
  const loaded = performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname);
  // oxlint-disable-next-line no-restricted-globals -- the console's own files, and nothing about anybody
  const files = await caches.open(CACHE_NAME);
  const cached = (await files.keys()).map(({ url }) => new URL(url).pathname);
  // Storing a script again would discard the compiled code that the browser keeps with it.
  await files.addAll(['/', ...new Set(loaded.filter((path) => path.startsWith('/assets/') && !cached.includes(path)))]);
}

const INSTALL_DELAY_MS = 3_000;
let isScheduled = false;

/** Installs once, after a delay that lets more urgent requests finish. The console still works if the browser cannot cache. */
export function installSoon(areas: readonly Area[]): void {
  if (isScheduled) return;
  isScheduled = true;
  setTimeout(() => void install(areas).catch(() => undefined), INSTALL_DELAY_MS);
}
