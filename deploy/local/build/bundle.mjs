/**
 * Joins each service of a build with its libraries into its `main.js`: finding and reading 2,700 files was half of a start (ADR 0041).
 * So are the migrations of all, into `migrations.js`. Everything else in the build stays file by file, for commands.
 */
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { rolldown } from 'rolldown';
import { forEachAtOnce } from '../runtime/processes.mjs';
import { DATABASES } from '../runtime/services.mjs';

/**
 * TypeORM asks Node for `pg` by a computed name, and must get the copy we use. The second is for tests and not installed in production.
 * The OpenTelemetry SDK is loaded only when tracing is on; its API comes with prom-client anyway.
 * The data of date-holidays has a licence of its own, so it stays in its package.
 */
const LEFT_TO_NODE = ['pg', '@nestjs/testing', 'date-holidays', /^@opentelemetry\/(?!api$)/];

/**
 * These reach class-transformer and TypeORM through a `require` of their own making, which Node would answer with a second copy: a
 * class derived with `PickType` would lose the `@Type` of its nested objects. Without that line the bundler sees what they ask for.
 */
const sameCopies = {
  name: 'same-copies',
  transform: {
    filter: { id: /@nestjs[\\/](mapped-types|typeorm)[\\/]/ },
    handler: (code) => code.replace('const require = createRequire(import.meta.url);', ''),
  },
};

/** Our modules find rulebook, strings and pages relative to themselves: each keeps the address it has in the build. */
const ownAddresses = (main) => ({
  name: 'own-addresses',
  transform: {
    filter: { id: { exclude: /node_modules/ }, code: 'import.meta.url' },
    handler: (code, file) =>
      code.replaceAll('import.meta.url', `new URL(${JSON.stringify(`./${relative(dirname(main), file)}`)}, import.meta.url).href`),
  },
});

async function bundle(main, built) {
  const joined = await rolldown({
    input: main,
    cwd: built,
    platform: 'node',
    tsconfig: false,
    external: LEFT_TO_NODE,
    plugins: [sameCopies, ownAddresses(main)],
    // Libraries name transports and drivers that we have not installed; a module of ours that is not found ends the build.
    onLog: (_level, { code, id, message }) => {
      if (code === 'UNRESOLVED_IMPORT' && !id.includes('node_modules')) throw new Error(message);
    },
  });
  try {
    await joined.write({
      file: main,
      codeSplitting: false,
      // Names of classes become those of schemas and of log contexts.
      keepNames: true,
      comments: { legal: true, annotation: false, jsdoc: false },
      // Not minified, so that a stack can be read. One letter beyond Latin-1 would make V8 keep the whole text at two bytes a letter.
      minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
    });
  } finally {
    await joined.close();
  }
}

/** Exports `migrate`, and the schema of each database under the name of its service. */
async function bundleMigrations(built) {
  const runner = './libs/persistence/src/migrations.js';
  if (!existsSync(join(built, runner))) return;
  const lists = DATABASES.map(
    ({ service, schema = `apps/${service}/src/database/index.js` }) => `export { SCHEMA as "${service}" } from './${schema}';`,
  );
  const file = join(built, 'migrations.js');
  writeFileSync(file, ["import 'reflect-metadata';", `export { migrate } from '${runner}';`, ...lists].join('\n'));
  await bundle(file, built);
}

const [built] = process.argv.slice(2);
const apps = join(built, 'apps');
const mains = existsSync(apps) ? readdirSync(apps).map((app) => join(apps, app, 'src/main.js')) : [];
// Two at a time, because much of a bundle's work runs on one core. More would need too much memory.
await forEachAtOnce(mains.filter(existsSync), 2, (main) => bundle(main, built));
await bundleMigrations(built);
