import { spawnSync } from 'node:child_process';
import { SERVICES } from '../runtime/services.mjs';

/** Prints, when the program exits, every library file that Node loaded itself. */
const PRINT_LOADED = `
  import { createRequire } from 'node:module';
  process.on('exit', () => console.log(Object.keys(createRequire('/').cache).join('\\n')));`;

const PG_FILES = /node_modules\/(pg|pg-[\w-]+|pgpass|postgres-\w+|split2|xtend)\//;

// Each copy of a library has its own decorator store, so rules registered in a second copy would silently go unchecked.
test.each(SERVICES)('%s loads no library outside its bundle, except the database driver', (service) => {
  const args = ['--import', `data:text/javascript,${encodeURIComponent(PRINT_LOADED)}`, `dist/apps/${service}/src/main.js`];
  const { stdout, stderr } = spawnSync(process.execPath, args, { env: {}, encoding: 'utf8' });
  expect(stderr).toContain('configuration is not usable'); // This message shows that everything was loaded.
  const loaded = stdout.trim().split('\n');
  expect(loaded.filter((file) => !PG_FILES.test(file))).toEqual([]);
});
