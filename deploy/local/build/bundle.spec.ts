import { spawnSync } from 'node:child_process';
import { SERVICES } from '../runtime/services.mjs';

/** Prints, when the program ends, every file of a library that Node itself was asked for. */
const TELL_LOADED = `
  import { createRequire } from 'node:module';
  process.on('exit', () => console.log(Object.keys(createRequire('/').cache).join('\\n')));`;

const OF_PG = /node_modules\/(pg|pg-[\w-]+|pgpass|postgres-\w+|split2|xtend)\//;

// A second copy has a second store of decorators, and what is missing from the first goes unchecked without a word.
test.each(SERVICES)('%s loads no library beside those it carries, but the database driver', (service) => {
  const args = ['--import', `data:text/javascript,${encodeURIComponent(TELL_LOADED)}`, `dist/apps/${service}/src/main.js`];
  const { stdout, stderr } = spawnSync(process.execPath, args, { env: {}, encoding: 'utf8' });
  expect(stderr).toContain('configuration is not usable'); // so everything was loaded
  const loaded = stdout.trim().split('\n');
  expect(loaded.filter((file) => !OF_PG.test(file))).toEqual([]);
});
