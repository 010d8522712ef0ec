import type { Rolldown } from 'vite';

/** Captures the path and the layer of a console module. */
const SOURCE = /\/apps\/console\/src\/((\w+)\/.*)$/;

/** The app shell needs these modules anyway, and they compress better in its chunk than in separate ones. */
const FRAME = [
  /\/src\/shell\/start\.tsx/,
  /createLucideIcon|\/use-(debounced-value|disclosure|hotkeys|window-event)\//,
  /\/ui\/(status-badge|state-badge)\.tsx|\/(live|shortcuts|encrypted-storage|stages|due-on)\.ts/,
];

/** These load with the app shell, because most start screens use them. */
const COMMON = [
  /\/src\/(alerts\/alerts\/notice|shell\/guide)\.tsx$/,
  /\/src\/shared\/ui\/(long-list|fetched-names|account-names|all-pages|printing|remembered|titles)\.tsx?$/,
  /\/src\/shared\/ui\/(card|more-menu|disclosure|notes|text-list|titled-section)\.tsx$|\/vocabulary\/set-up\.ts$/,
  // Partners and monitors send their offline queue from every screen.
  /\/src\/shared\/offline\//,
  // Several start screens share these small modules. Otherwise one start screen would fetch another's chunk for them.
  /\/(referral|trafficking|organisations|work-list)\.tsx?$|\/(Anchor|TextInput|primitive|use-uncontrolled)\//,
];

/** Start screens share these with other areas, which must not fetch a whole start screen for them. */
const PARTS = [
  /\/src\/shared\/ui\/(level-scale|download|use-download|status-causes|service-name|wide-table)\.tsx?$|\/record\/logs\.ts$/,
  /\/icons\/(download|eye|eye-off|circle-check)\.|\/components\/(Code|SimpleGrid)\//,
];

/** The start screens. They stay out of their area's chunk, so that showing a list does not require loading the whole area. */
const FIRST_SCREENS: Readonly<Record<string, RegExp>> = {
  worklist: /\/src\/cases\/officer\/(worklist|first-return|selection-list)\.tsx$/,
  overview: /\/src\/cases\/dashboard\/overview\.tsx$/,
  'to-assess': /\/src\/cases\/assessor\/cases-to-assess\.tsx$/,
  requests: /\/src\/partners\/partner\/requests\.tsx$/,
  'alert-list': /\/src\/alerts\/alerts\/(alerts|news)\.tsx$/,
  'referral-lists': /\/src\/referrals\/(referral-queue\/queue|sent-referrals\/sent-referrals)\.tsx$/,
  // The analyst's list has its own chunk, because it loads with the world map.
  'country-list': /\/src\/countries\/world\/countries\.tsx$/,
  'compliance-lists': /\/src\/compliance\/(protection\/retention|record\/record)\.tsx$/,
  'system-status': /\/src\/admin\/operator\/system\/system\.tsx$/,
};

/** The chunks that run before a start screen appears. */
export const START_CHUNKS: readonly string[] = ['index', 'frame', 'common', 'parts', ...Object.keys(FIRST_SCREENS)];

/** Large or rarely used modules. Each gets its own chunk, which includes the dependencies that no other module imports. */
const ON_DEMAND =
  /\/(world-map\.tsx|shapes\.ts|region-select\.tsx|albanian\.ts|unsent(-observations)?\.tsx|observation-form\.tsx|gate-sheet\.tsx)$/;

/** Maps each area's chunk to the layers whose remaining screens it contains. */
const AREAS: Readonly<Record<string, readonly string[]>> = {
  countries: ['countries'],
  casework: ['cases'],
  referrals: ['referrals'],
  partners: ['partners'],
  administration: ['compliance', 'admin', 'alerts'],
};

const COMPONENT_LIBRARY = /\/node_modules\/(@mantine\/(core|hooks)|lucide-react)\//;

const layerOf = (id: string): string | undefined => SOURCE.exec(id)?.[2];
const areaOf = (id: string): string | undefined => Object.keys(AREAS).find((area) => AREAS[area]?.includes(layerOf(id) ?? ''));
const isTranslation = (id: string): boolean => id.endsWith('.json');
const isGrouped = (id: string): boolean => !ON_DEMAND.test(id) && !isTranslation(id);

/** Treats a module that a second area imports as shared, so that no area fetches another area's chunk. */
function isShared(id: string, context: Rolldown.ChunkingContext): boolean {
  if (layerOf(id) === 'shared' || id.includes('/libs/') || COMPONENT_LIBRARY.test(id)) return true;
  const { importers = [], dynamicImporters = [] } = context.getModuleInfo(id) ?? {};
  const area = areaOf(id);
  return area !== undefined && [...importers, ...dynamicImporters].some((importer) => (areaOf(importer) ?? area) !== area);
}

/** Each group contains its modules and their imports, except modules already assigned to an earlier group. */
const GROUPS: readonly Rolldown.CodeSplittingGroup[] = [
  // The entry script, and the code that it needs to prefetch everything else in parallel.
  { name: 'ahead', tags: ['$initial'] },
  { name: 'frame', test: (id) => FRAME.some((part) => part.test(id)) },
  { name: 'common', test: (id) => COMMON.some((part) => part.test(id)) },
  { name: 'parts', test: (id) => PARTS.some((part) => part.test(id)) },
  { name: 'queues', test: /\/officer\/queues\.tsx$/ },
  ...Object.entries(FIRST_SCREENS).map(([name, test]) => ({ name, test })),
  { name: 'regions', test: /\/ui\/regions\.ts$/ },
  { name: (id, context) => (isShared(id, context) ? 'shared' : null), test: isGrouped },
  { name: 'region-select', test: /\/region-select\.tsx$/ },
  { name: (id) => areaOf(id) ?? null, test: isGrouped },
];

/**
 * Over HTTP/1.1 a browser fetches six files at a time, so each screen must fit in a few chunks. A new screen's folder determines its chunk.
 */
export const CHUNKS = GROUPS.map((group, at) => ({ ...group, priority: GROUPS.length - at }));
