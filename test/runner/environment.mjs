/** Jest asks for a hundred, and every `expect` takes three stacks whether it fails or not. */
const STACK_FRAMES = 10;

const SERVERS = ['TEST_DATABASE_URL', 'TEST_AMQP_URL'];

/** The worker's own global scope, given back as it was. */
export default class NativeEnvironment {
  global = globalThis;
  #console = globalThis.console;
  #exit = process.exit;
  /** A unit file that uses a server must fail in every run, not only when it runs alone. */
  #hidden;
  constructor({ projectConfig }) {
    const hidden = projectConfig.displayName?.name === 'unit' ? SERVERS.filter((name) => name in process.env) : [];
    this.#hidden = Object.fromEntries(hidden.map((name) => [name, process.env[name]]));
  }
  async setup() {
    for (const name of Object.keys(this.#hidden)) Reflect.deleteProperty(process.env, name);
    Error.stackTraceLimit = STACK_FRAMES;
  }
  async teardown() {
    globalThis.console = this.#console;
    process.exit = this.#exit;
    Object.assign(process.env, this.#hidden);
  }
  exportConditions() {
    return ['node', 'node-addons'];
  }
  getVmContext() {
    return null;
  }
}
