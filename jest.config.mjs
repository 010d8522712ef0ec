import { totalmem } from 'node:os';
import { FOLDERS, projectOf, PROJECTS, specFiles } from './test/runner/projects.mjs';

const SHARED = {
  testEnvironment: '<rootDir>/test/runner/environment.mjs',
  roots: FOLDERS.map((folder) => `<rootDir>/${folder}`),
  transform: {},
  runtime: '<rootDir>/test/runner/runtime.mjs',
  setupFiles: ['reflect-metadata', '<rootDir>/test/runner/seed.mjs', '<rootDir>/test/runner/deprecations.mjs'],
};
/** Jest runs these once, and only if it has selected a file of a project that names them. */
const SERVERS = { globalSetup: '<rootDir>/test/runner/global-setup.mjs', globalTeardown: '<rootDir>/test/runner/global-teardown.mjs' };

const files = specFiles();
const project = (name) => ({
  ...SHARED,
  ...(name === 'unit' ? {} : SERVERS),
  displayName: name,
  testRegex: `/(${files
    .filter((file) => projectOf(file) === name)
    .join('|')
    .replaceAll('.', '\\.')})$`,
});
/** `--testMatch` names a script that is no spec file, such as the one that takes the manual's screenshots. */
const runsScript = process.argv.some((argument) => argument.startsWith('--testMatch'));

export default {
  ...(runsScript ? { ...SHARED, ...SERVERS } : { projects: PROJECTS.map(project) }),
  testSequencer: '<rootDir>/test/runner/sequencer.mjs',
  // On two cores, everyday tests often wait for the database and the broker. One file of the full run can keep both cores busy.
  maxWorkers: process.env.TEST_FULL === '1' ? 2 : 4,
  // What a file leaves in memory stays with the worker: it is renewed before four of them fill a small machine.
  workerIdleMemoryLimit: Math.round(Math.min(Math.max(800e6, totalmem() / 16), 2e9)),
  // Patience, not a demand on speed: a busy machine must not fail what is right.
  testTimeout: 600_000,
};
