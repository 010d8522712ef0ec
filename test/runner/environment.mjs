import { AsyncLocalStorage } from 'node:async_hooks';

/**
 * Node 20 hands every storage that was ever used on to every new promise, and the runner of each file brings one of its own: the
 * later files of a worker took three times as long as alone. A storage that is disabled enables itself when it is used again.
 */
const storages = new Set();
const { run } = AsyncLocalStorage.prototype;
AsyncLocalStorage.prototype.run = function (...args) {
  storages.add(this);
  return run.apply(this, args);
};

/** Jest asks for a hundred, and every `expect` takes three stacks whether it fails or not. */
const STACK_FRAMES = 10;

/** The worker's own global scope, given back as it was. */
export default class NativeEnvironment {
  global = globalThis;
  #console = globalThis.console;
  #exit = process.exit;
  async setup() {
    Error.stackTraceLimit = STACK_FRAMES;
  }
  async teardown() {
    globalThis.console = this.#console;
    process.exit = this.#exit;
    for (const storage of storages) storage.disable();
    storages.clear();
  }
  exportConditions() {
    return ['node', 'node-addons'];
  }
  getVmContext() {
    return null;
  }
}
