import { spawn } from 'node:child_process';
import { mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '@safeguard/testing';
import { dataFolder } from '../../deploy/local/servers/postgres.mjs';
import { ended, isAlive, stopChild } from '../../deploy/local/runtime/processes.mjs';

/** A process of the system that a test can kill. */
export type Part = 'gateway' | 'intake' | 'country-risk' | 'reintegration-partner' | 'notification' | 'issuer' | 'postgres' | 'rabbitmq';

const START_WITHIN_MS = 400_000;
/** The system as `npm start` runs it: real processes with their own durable database and broker, in a disposable data folder. */
export class RunningSystem {
  private constructor(
    readonly folder: string,
    readonly address: string,
    readonly issuer: string,
    readonly supervisor: ReturnType<typeof spawn>,
  ) {}

  /** Starts the system in `folder`, which is kept afterwards, or in a temporary folder. Resolves when everything is ready. */
  static async start({
    folder = mkdtempSync(join(tmpdir(), 'safeguard-system-')),
    env = {},
    args = [],
  }: { folder?: string; env?: NodeJS.ProcessEnv; args?: readonly string[] } = {}): Promise<RunningSystem> {
    const terminal = join(folder, 'terminal.log');
    const output = openSync(terminal, 'a');
    // The supervisor exits with the test process, because nothing else would stop it if the test were killed.
    const supervisor = spawn(
      process.execPath,
      ['--import', './deploy/local/runtime/exit-with-parent.mjs', 'deploy/local/start.mjs', ...args],
      {
        env: {
          ...withoutTestSettings(process.env),
          SAFEGUARD_DATA: folder,
          SAFEGUARD_DEMO_CASES: 'false',
          NO_COLOR: '1',
          LOG_LEVEL: 'warn',
          ...env,
        },
        stdio: ['ignore', output, output, 'ipc'],
        detached: true, // Gives it its own process group, as a shell would.
      },
    );
    try {
      const { address, issuer } = await until(() => {
        if (supervisor.exitCode !== null) throw new Error(`npm start ended:\n${readFileSync(terminal, 'utf8').slice(-3_000)}`);
        return Promise.resolve(announced(folder, supervisor.pid));
      }, START_WITHIN_MS);
      return new RunningSystem(folder, address, issuer, supervisor);
    } catch (error) {
      await stopChild(supervisor, { signal: 'SIGINT', graceMs: 60_000 }); // A failed start must leave no processes behind.
      throw error;
    }
  }

  /** Returns the terminal output so far. */
  terminal(): string {
    return readFileSync(join(this.folder, 'terminal.log'), 'utf8');
  }

  /** The process id of a part as it is now, or undefined while it is down. */
  pid(part: Part): number | undefined {
    try {
      const pid = this.readPid(part);
      return isAlive(pid) ? pid : undefined;
    } catch {
      return undefined;
    }
  }

  private readPid(part: Part): number {
    if (part === 'postgres')
      return Number(readFileSync(join(dataFolder(join(this.folder, 'postgres')), 'postmaster.pid'), 'utf8').split('\n')[0]);
    if (part === 'rabbitmq') return (JSON.parse(readFileSync(join(this.folder, 'rabbitmq/vm.json'), 'utf8')) as { pid: number }).pid;
    return Number(readFileSync(join(this.folder, `logs/${part}.pid`), 'utf8'));
  }

  /** Kills the process with SIGKILL. Resolves once a new process has replaced it. */
  async crash(part: Part): Promise<void> {
    const pid = this.pid(part);
    if (pid === undefined) throw new Error(`${part} does not run`);
    process.kill(pid, 'SIGKILL');
    await until(() => {
      const now = this.pid(part);
      return Promise.resolve(now !== undefined && now !== pid ? now : undefined);
    });
  }

  /** Waits until every service reports that it is ready. */
  async ready(timeoutMs = 300_000): Promise<void> {
    const token = await until(() => this.token('otto.operator').catch(() => undefined), timeoutMs, 'a token of the issuer');
    const authorization = `Bearer ${token}`;
    await until(async () => {
      const response = await fetch(`${this.address}/api/health`, { headers: { authorization } }).catch(() => undefined);
      if (response?.ok !== true) return undefined;
      const services = (await response.json()) as Record<string, { status: string }>;
      return Object.values(services).every(({ status }) => status === 'ready') ? true : undefined;
    }, timeoutMs);
  }

  async token(user: string): Promise<string> {
    const response = await fetch(`${this.issuer}/token`, {
      method: 'POST',
      body: new URLSearchParams({ grant_type: 'urn:safeguard:demo-user', client_id: 'safeguard-cli', user }),
    });
    if (!response.ok) throw new Error(`no token for ${user}: ${String(response.status)}`);
    return ((await response.json()) as { access_token: string }).access_token;
  }

  /** Returns a superuser URL for one of the system's databases, for inspection. */
  databaseUrl(database: string): string {
    const { postgres } = JSON.parse(readFileSync(join(this.folder, 'secrets/passwords.json'), 'utf8')) as { postgres: string };
    const port = readFileSync(join(dataFolder(join(this.folder, 'postgres')), 'postmaster.pid'), 'utf8').split('\n')[3];
    return `postgres://postgres:${postgres}@127.0.0.1:${port ?? ''}/${database}`;
  }

  /** Signals the whole process group, as Ctrl-C does. The data folder is kept. */
  async stop(signal: NodeJS.Signals = 'SIGINT'): Promise<number | null> {
    const { pid, exitCode, signalCode } = this.supervisor;
    if (pid !== undefined && exitCode === null && signalCode === null) process.kill(-pid, signal);
    await ended(this.supervisor);
    return this.supervisor.exitCode;
  }

  /** Stops the system and deletes its data. */
  async remove(): Promise<void> {
    await this.stop();
    rmSync(dataFolder(join(this.folder, 'postgres')), { recursive: true, force: true });
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** Removes the test run's settings, so that the system starts as it would for a user. */
function withoutTestSettings(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const own = ['NODE_OPTIONS', 'NODE_ENV', 'DATABASE_URL', 'AMQP_URL', 'OIDC_ISSUERS', 'LOG_LEVEL'];
  return Object.fromEntries(
    Object.entries(env).filter(([name]) => !name.startsWith('TEST_') && !name.startsWith('JEST_') && !own.includes(name)),
  );
}

function announced(folder: string, pid: number | undefined): { address: string; issuer: string } | undefined {
  try {
    const lock = JSON.parse(readFileSync(join(folder, 'start.lock'), 'utf8')) as { pid: number; address?: string; issuer?: string };
    return lock.pid === pid && lock.address !== undefined && lock.issuer !== undefined
      ? { address: lock.address, issuer: lock.issuer }
      : undefined;
  } catch {
    return undefined;
  }
}
