import { join, relative } from 'node:path';
import { defineConfig } from 'vite';
import type { Plugin } from 'vite';
import { albanian } from './albanian.plugin.js';
import { bounds } from './bounds.plugin.js';
import { catalogueFileOf, catalogues } from './catalogues.plugin.js';
import { CHUNKS, START_CHUNKS } from './chunks.js';
import { componentStyles } from './component-styles.plugin.js';
import { menu } from './menu.plugin.js';

const STYLES = /\n\s*<link rel="stylesheet"[^>]*>/g;

/** Mantine components that their parent imports, although the console never renders them. `WideTable` scrolls by itself. */
const UNUSED_PART = /@mantine\/core\/esm\/.*\/(TableScrollContainer)\.mjs$/;

/** Keeps those components, and the code that only they import, out of the first load. */
const withoutUnusedParts: Plugin = {
  name: 'without-unused-parts',
  enforce: 'pre',
  load: (id) => {
    const name = UNUSED_PART.exec(id)?.[1];
    return name === undefined ? undefined : `export const ${name} = undefined;`;
  },
};

/**
 * Moves the stylesheets to the end of the page, so that its text shows at once. Stylesheets block only what follows them, and the scripts
 * wait for them anyway. Mantine's styles are in a CSS layer, so the styles it injects at run time take precedence in any order.
 */
const stylesLast: Plugin = {
  name: 'styles-last',
  transformIndexHtml: {
    order: 'post',
    handler: (page) => page.replace(STYLES, '').replace('</body>', `${(page.match(STYLES) ?? []).join('')}\n  </body>`),
  },
};

/**
 * Preloads the app shell and the shared components with the entry script. With the styles, the bundler's runtime and the session, that
 * makes six requests. That is a browser's parallel limit over HTTP/1.1, so a seventh would cost a round trip.
 */
const preloadShell: Plugin = {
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

/**
 * Makes Chromium compile the start chunks completely, in the background, and cache the result. Otherwise each visit would compile every
 * function on the main thread, at its first call. The hint must be the file's first line.
 */
const compileAhead: Plugin = {
  name: 'compile-ahead',
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      for (const part of Object.values(bundle))
        if (part.type === 'chunk' && START_CHUNKS.includes(part.name)) part.code = `//# allFunctionsCalledOnLoad\n${part.code}`;
    },
  },
};

/** Emits an index of each module's chunk for `test/browser/bundle.spec.ts`, because the manifest omits modules that share a chunk. */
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
  resolve: {
    tsconfigPaths: true,
    // Bundles the server's time zone rules, limited to five years before and after the package's release.
    alias: [{ find: /^moment-timezone$/, replacement: 'moment-timezone/builds/moment-timezone-with-data-10-year-range.js' }],
  },
  html: { cspNonce: 'NONCE-OF-THIS-PAGE' },
  plugins: [albanian, bounds, catalogues, menu, componentStyles, withoutUnusedParts, preloadShell, stylesLast, compileAhead, moduleIndex],
  build: {
    outDir: '../../dist/console',
    target: 'es2022',
    // The content security policy allows no `data:` URLs.
    assetsInlineLimit: 0,
    manifest: true,
    // Lists the third-party code and maps in the bundle, with their licences.
    license: true,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      output: {
        // Keep hashes short, because the entry script names every chunk and hashes do not compress. Seven characters is the bundler's
        // minimum.
        chunkFileNames: (chunk) => catalogueFileOf(chunk) ?? 'assets/[name]-[hash:7].js',
        codeSplitting: { groups: CHUNKS },
      },
    },
  },
});
