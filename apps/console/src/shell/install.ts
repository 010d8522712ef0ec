import type { Area } from '../shared/app/area.js';

/** The name under which `public/sw.js` keeps the console's own files. */
const FILES = 'console';

/** From now on the console opens without a network, and these areas with it. */
async function install(areas: readonly Area[]): Promise<void> {
  const ofAreas = areas.flatMap(({ screens, parts = [] }) => [...screens.map(({ load }) => load), ...parts]);
  await Promise.all([...ofAreas, () => import('./person-choices.js')].map((load) => load()));
  await navigator.serviceWorker.register('/sw.js');
  await navigator.serviceWorker.ready;
  const loaded = performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname);
  // eslint-disable-next-line no-restricted-globals -- the console's own files, and nothing about anybody
  const files = await caches.open(FILES);
  await files.addAll(['/', ...new Set(loaded.filter((path) => path.startsWith('/assets/')))]);
}

const AFTER_MS = 3_000;
let isBegun = false;

/** Once, and after everything that somebody waits for. A browser that keeps nothing still shows the console. */
export function installSoon(areas: readonly Area[]): void {
  if (isBegun || areas.length === 0) return;
  isBegun = true;
  setTimeout(() => void install(areas).catch(() => undefined), AFTER_MS);
}
