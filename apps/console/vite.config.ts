import { defineConfig } from 'vite';
import type { Plugin } from 'vite';
import { albanian } from './albanian.plugin.js';
import { componentStyles } from './component-styles.plugin.js';
import { menu } from './menu.plugin.js';

const STYLES = /\n\s*<link rel="stylesheet"[^>]*>/g;
/** What the page's own script asks for as soon as it runs, and who is signed in. */
const FRAME = 'src/shell/start.tsx';

/** What opens above a page is fetched when something does, and not with it. */
const OPENS_ABOVE = /floating-ui|\/(ScrollArea|Popover|Portal|FocusTrap|Overlay|ModalBase|Modal|use-focus-trap|use-focus-return)\//;

/** Most screens have a form, but hardly one at which somebody arrives. */
const OF_FORMS = /\/(Checkbox|Radio|InlineInput|InputsGroupFieldset|Fieldset|Textarea)(\/|\w*\.layer)|\/text-form\.tsx/;

/** Many parts of the page of a case share these, and nobody arrives at one. */
const OF_A_CASE = /\/(facts|trafficking|countries|region-names|who-travels|planned-return)\.ts$/;

/** A chunk takes its modules' imports along: these would bring everything that opens above a page, and all facts. */
const OF_RECORD_FORMS =
  /\/(Combobox|MultiSelect|Pill|PillsInput)(\/|\.layer)|\/searched-select\.tsx|\/src\/(referrals|cases|shared\/facts)\//;

/** Many screens use these, but few of those at which a user arrives. */
const OF_LATER_SCREENS = /\/(SimpleGrid|Table)(\/|\.layer)|\/wide-table\.tsx/;

/** The frame waits for these anyway, and in its file they compress better than each in one of its own. */
const WITH_FRAME = [
  /createLucideIcon|react-remove-scroll|ScrollArea\/utils\/to-int|\/use-(debounced-value|disclosure|hotkeys|window-event)\//,
  /\/(status-badge|state-badge)\.tsx|\/(live|shortcuts|encrypted-storage|stages|due-on)\.ts/,
];

/** `WideTable` scrolls by itself. The library's own way, which each of its tables brings along, needs half of what opens above pages. */
const plainTables: Plugin = {
  name: 'plain-tables',
  enforce: 'pre',
  resolveId: (source, importer) =>
    source.endsWith('/TableScrollContainer.mjs') && importer?.endsWith('/Table/Table.mjs') === true ? '\0plain-table' : undefined,
  load: (id) => (id === '\0plain-table' ? 'export const TableScrollContainer = undefined;' : undefined),
};

/**
 * Styles hold up only what stands after them: with theirs at the end, the words of the page show at once. The scripts wait for them
 * anyway. The library's styles are in a layer, so that what it writes into the page while it runs goes before them wherever it stands.
 */
const stylesLast: Plugin = {
  name: 'styles-last',
  transformIndexHtml: {
    order: 'post',
    handler: (page) => page.replace(STYLES, '').replace('</body>', `${(page.match(STYLES) ?? []).join('')}\n  </body>`),
  },
};

/**
 * The frame and the shared components are fetched with the page's own script, not after it. With the styles, the bundler's runtime and
 * the session that makes six requests, which is as many as a browser sends at once over HTTP/1.1. A seventh would cost a round trip.
 */
const frameAtOnce: Plugin = {
  name: 'frame-at-once',
  transformIndexHtml: {
    order: 'post',
    handler: (_page, { bundle = {} }) =>
      Object.values(bundle)
        .filter((part) => part.type === 'chunk' && ['frame', 'common'].includes(part.name))
        .map(({ fileName }) => ({
          tag: 'link',
          attrs: { rel: 'modulepreload', crossorigin: true, href: `/${fileName}` },
          injectTo: 'head' as const,
        })),
  },
};

/** Built by `deploy/local/install.mjs` into `dist/console` and served by the gateway, which puts a fresh nonce in each page. */
export default defineConfig({
  root: import.meta.dirname,
  logLevel: 'error',
  resolve: { tsconfigPaths: true },
  html: { cspNonce: 'NONCE-OF-THIS-PAGE' },
  plugins: [albanian, menu, componentStyles, plainTables, frameAtOnce, stylesLast],
  build: {
    outDir: '../../dist/console',
    target: 'es2022',
    // The policy allows no data: addresses.
    assetsInlineLimit: 0,
    manifest: true,
    // Whose code and maps are in the bundle, and under which licences.
    license: true,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      output: {
        // The first script names every other, and digests do not compress. Seven is the least that the bundler takes.
        chunkFileNames: 'assets/[name]-[hash:7].js',
        codeSplitting: {
          groups: [
            // The page's own script, and what it needs to fetch everything else at once.
            { name: 'ahead', tags: ['$initial'], priority: 4 },
            { name: 'frame', test: (id) => id.endsWith(FRAME) || WITH_FRAME.some((part) => part.test(id)), priority: 3 },
            {
              name: 'common',
              test: (id) => ![OPENS_ABOVE, OF_FORMS, OF_A_CASE, OF_RECORD_FORMS, OF_LATER_SCREENS].some((later) => later.test(id)),
              minShareCount: 12,
              priority: 2,
            },
            { name: 'above', test: OPENS_ABOVE, priority: 1 },
            { name: 'forms', test: OF_FORMS, minShareCount: 12 },
          ],
        },
      },
    },
  },
});
