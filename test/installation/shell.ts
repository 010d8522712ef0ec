import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '@safeguard/testing';
import { claimPort, claimThisPort, releasePort } from '../../deploy/local/runtime/ports.mjs';
import { dataFolder } from '../../deploy/local/servers/postgres.mjs';
import { shellBlocksOf } from '../docs/markdown.js';

const DOCUMENTED = shellBlocksOf(readFileSync('docs/operations/install.md', 'utf8')).flatMap((block) => block.split('\n'));
const TEST_RUN_VARIABLES =
  /^(?:TEST_|JEST_|SAFEGUARD_DATA$|NODE_OPTIONS$|NODE_ENV$|DATABASE_URL$|AMQP_URL$|OIDC_ISSUERS$|npm_(?!config_)|npm_config_local_prefix$)/;

/** Returns the command, and fails if the installation page does not give it in these words. */
export function documented(command: string): string {
  expect(DOCUMENTED.map((line) => line.replace(/ +#.*/, '').trim())).toContain(command);
  return command;
}

/** An address on which a new installation can listen, with its issuer five ports higher. */
export async function freeAddress(): Promise<string> {
  const port = await claimPort();
  const isFree = await claimThisPort(port + 5).catch(() => undefined);
  for (const each of [port, port + 5]) releasePort(each);
  return isFree === undefined ? freeAddress() : `http://localhost:${String(port)}`;
}

/** An operator's shell in one folder, whose installation is in `.data`. */
export class Shell {
  private started: ReturnType<Shell['spawn']> | undefined;

  constructor(
    readonly folder: string,
    private readonly env: NodeJS.ProcessEnv = {},
  ) {}

  private spawn(command: string, input: readonly string[] = []) {
    const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => !TEST_RUN_VARIABLES.test(name)));
    // If the package is missing, npx must fail rather than fetch another package of that name.
    const env = {
      ...inherited,
      npm_config_yes: 'false',
      npm_config_update_notifier: 'false',
      NO_COLOR: '1',
      LOG_LEVEL: 'warn',
      SAFEGUARD_DEMO_CASES: 'false',
      ...this.env,
    };
    const child = spawn('sh', ['-c', command], { cwd: this.folder, env });
    child.stdin.end(input.map((line) => `${line}\n`).join(''));
    const running = { child, output: '', closed: once(child, 'close') };
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (running.output += String(chunk)));
    return running;
  }

  async try(command: string, input?: readonly string[]): Promise<{ status: number | null; output: string }> {
    const running = this.spawn(command, input);
    await running.closed;
    return { status: running.child.exitCode, output: running.output };
  }

  async run(command: string, input?: readonly string[]): Promise<string> {
    const { status, output } = await this.try(command, input);
    if (status !== 0) throw new Error(`${command} ended with ${String(status)}:\n${output.slice(-4_000)}`);
    return output;
  }

  /** Returns the output once the services are ready. */
  async start(): Promise<string> {
    const started = (this.started = this.spawn(documented('npx return-safeguard start')));
    await until(() => {
      if (started.child.exitCode !== null) throw new Error(`The start failed:\n${started.output.slice(-4_000)}`);
      return started.output.includes('Press Ctrl-C to stop');
    }, 400_000);
    return started.output;
  }

  async stop(): Promise<void> {
    if (this.started?.child.exitCode !== null) return;
    const { pid } = JSON.parse(readFileSync(join(this.folder, '.data/start.lock'), 'utf8')) as { pid: number };
    process.kill(pid, 'SIGINT');
    await this.started.closed;
    this.started = undefined;
  }

  async remove(): Promise<void> {
    await this.stop();
    for (const path of [dataFolder(join(this.folder, '.data/postgres')), this.folder]) rmSync(path, { recursive: true, force: true });
  }
}
