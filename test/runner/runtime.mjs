/**
 * Runs spec files in Node itself instead of jest's sandbox: what they import is loaded once a worker, not once a file, and runs as
 * fast as it does in production. Specs share modules therefore, as services of one process would; `jest.mock` does not exist.
 */
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { sourceMaps } from './compiled-typescript.mjs';
import './typescript.hooks.mjs';

// A process that a service forks inherits these arguments, and so runs from the sources too.
process.execArgv.push(`--import=${import.meta.resolve('./typescript.hooks.mjs')}`);

// An interrupted run takes its workers along: connections of the tests would keep them alive. Looked for, as a listener would keep alive the others.
if (process.connected) setInterval(() => process.connected || process.kill(process.pid, 'SIGKILL'), 1_000).unref();

const require = createRequire(import.meta.url);

/** What a test file left behind in the runner: its hooks, its tests and all that they hold. */
function forgetTests(runner) {
  delete require.cache[runner];
  for (const symbol of Object.getOwnPropertySymbols(globalThis))
    if (['JEST_STATE_SYMBOL', 'EVENT_HANDLERS'].includes(symbol.description)) delete globalThis[symbol];
}

export default class NativeRuntime {
  requireInternalModule(runner) {
    forgetTests(runner);
    return require(runner);
  }
  unstable_shouldLoadAsEsm() {
    return true;
  }
  unstable_importModule(path) {
    return import(pathToFileURL(path).href);
  }
  requireModule(path) {
    return require(path);
  }
  getSourceMaps() {
    return sourceMaps;
  }
  setGlobalsForRuntime() {}
  enterTestCode() {}
  leaveTestCode() {}
  getAllCoverageInfoCopy() {}
  teardown() {}
}
