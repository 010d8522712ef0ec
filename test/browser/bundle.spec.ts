import { LANGUAGES } from '@safeguard/contracts';
import { ROLES } from '@safeguard/contracts';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { BUILT, firstLoadOf, laterScriptsOf } from './first-load.js';

/** The limit on the compressed size, in the language with the largest translations. */
const FIRST_LOAD_BYTES = 200_000;
/** Analysts get a higher limit, because they work at a desk and start on the world map. */
const WITH_MAP_BYTES = 240_000;

test.each(ROLES)('the first load for %s is below 200 kB, or 240 kB with the world map', async (role) => {
  const sizes = await Promise.all(
    LANGUAGES.map(async (language) => {
      const files = [...(await firstLoadOf(role, language))];
      return files.reduce((sum, file) => sum + statSync(join(BUILT, `${file}.br`)).size, 0);
    }),
  );
  expect(Math.max(...sizes)).toBeLessThan(role === 'analyst' ? WITH_MAP_BYTES : FIRST_LOAD_BYTES);
});

test.each(ROLES)('no screen of %s needs more than ten further scripts, translations included', async (role) => {
  const screens = Object.entries(await laterScriptsOf(role));
  expect(screens.length).toBeGreaterThan(0);
  expect(screens.filter(([, scripts]) => scripts.length > 10)).toEqual([]);
});

// Browsers keep these files for a year, and their names change only with the texts.
test('no chunk of translations imports another file', () => {
  const manifest = JSON.parse(readFileSync(join(BUILT, '.vite/manifest.json'), 'utf8')) as Record<
    string,
    { file: string; imports?: string[] }
  >;
  const translations = Object.values(manifest).filter(({ file }) => /-[\da-f]{12}\.js$/.test(file));
  expect(translations.length).toBeGreaterThan(LANGUAGES.length);
  expect(translations.filter(({ imports = [] }) => imports.length > 0)).toEqual([]);
});

test('every icon needed to install the console on a phone exists in its declared size', () => {
  const { icons } = JSON.parse(readFileSync(join(BUILT, 'manifest.webmanifest'), 'utf8')) as { icons: { src: string; sizes: string }[] };
  const [, forApple = ''] = /rel="apple-touch-icon" href="([^"]+)"/.exec(readFileSync(join(BUILT, 'index.html'), 'utf8')) ?? [];
  const drawn = [...icons.filter(({ src }) => src.endsWith('.png')), { src: forApple, sizes: '180x180' }].map(({ src, sizes }) => {
    const file = readFileSync(join(BUILT, src));
    return { sizes, found: `${file.readUInt32BE(16)}x${file.readUInt32BE(20)}` };
  });
  expect(drawn.map(({ found }) => found)).toEqual(drawn.map(({ sizes }) => sizes));
  expect(drawn.map(({ sizes }) => sizes)).toEqual(['192x192', '512x512', '180x180']);
});

/** Returns the component library's CSS class names found in the text. */
const classesIn = (text: string): string[] => text.match(/\bm_[\da-f]{7,8}\b/g) ?? [];

test('the bundle includes the styles of every library component in use', () => {
  const files = readdirSync(join(BUILT, 'assets'));
  const read = (ending: string) =>
    files.filter((file) => file.endsWith(ending)).map((file) => readFileSync(join(BUILT, 'assets', file), 'utf8'));
  const styled = new Set(read('.css').flatMap(classesIn));
  const used = new Set(read('.js').flatMap(classesIn));
  const library = 'node_modules/@mantine/core/styles';
  const missing = readdirSync(library)
    .filter((file) => file.endsWith('.layer.css'))
    .filter((file) => classesIn(readFileSync(join(library, file), 'utf8')).some((name) => used.has(name) && !styled.has(name)));
  expect(missing).toEqual([]); // Import missing styles in apps/console/src/shell/library.css.
});
