import { totalmem } from 'node:os';

// One configuration for unit, integration, end-to-end and fault tests; `npm test` picks by path.
export default {
  testEnvironment: '<rootDir>/test/runner/environment.mjs',
  roots: ['<rootDir>/apps', '<rootDir>/libs', '<rootDir>/test', '<rootDir>/deploy'],
  testMatch: ['**/*.spec.ts', '**/*.e2e-spec.ts'],
  // `*.full.spec.ts` files run in `npm run test:full` only.
  testPathIgnorePatterns: process.env.TEST_FULL === '1' ? [] : ['\\.full\\.(e2e-)?spec\\.ts$'],
  testSequencer: '<rootDir>/test/runner/sequencer.mjs',
  transform: {},
  runtime: '<rootDir>/test/runner/runtime.mjs',
  setupFiles: ['reflect-metadata', '<rootDir>/test/runner/seed.mjs', '<rootDir>/test/runner/deprecations.mjs'],
  globalSetup: '<rootDir>/test/runner/global-setup.mjs',
  globalTeardown: '<rootDir>/test/runner/global-teardown.mjs',
  maxWorkers: 4, // on two cores: they often wait for database and broker, and three left a twelfth of the time unused
  // What a file leaves in memory stays with the worker: it is renewed before four of them fill a small machine.
  workerIdleMemoryLimit: Math.round(Math.min(Math.max(800e6, totalmem() / 16), 2e9)),
  // Patience, not a demand on speed: a busy machine must not fail what is right.
  testTimeout: 180_000,
};
