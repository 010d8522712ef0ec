import { join, relative } from 'node:path';
import { defineConfig } from 'vite';
import type { Plugin } from 'vite';
import { albanian } from './albanian.plugin.js';
import { catalogues } from './catalogues.plugin.js';
import { CHUNKS } from './chunks.js';
import { componentStyles } from './component-styles.plugin.js';
import { menu } from './menu.plugin.js';

const STYLES = /\n\s*<link rel="stylesheet"[^>]*>/g;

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

/** The manifest omits modules that share a chunk. `test/browser/bundle.spec.ts` needs the chunk of each screen. */
const moduleIndex: Plugin = {
  name: 'module-index',
  generateBundle(_options, bundle) {
    const sources = join(import.meta.dirname, 'src');
    const entries = Object.values(bundle).flatMap((part) =>
      part.type === 'chunk' ? part.moduleIds.filter((id) => id.startsWith(sources)).map((id) => [relative(sources, id), part.name]) : [],
    );
    this.emitFile({ type: 'asset', fileName: '.vite/modules.json', source: JSON.stringify(Object.fromEntries(entries.sort())) });
  },
};

/** Built by `deploy/local/install.mjs` into `dist/console` and served by the gateway, which puts a fresh nonce in each page. */
export default defineConfig({
  root: import.meta.dirname,
  logLevel: 'error',
  resolve: { tsconfigPaths: true },
  html: { cspNonce: 'NONCE-OF-THIS-PAGE' },
  plugins: [albanian, catalogues, menu, componentStyles, plainTables, frameAtOnce, stylesLast, moduleIndex],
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
        codeSplitting: { groups: CHUNKS },
      },
    },
  },
});
