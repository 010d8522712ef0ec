import { execFile, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv, promisify } from 'node:util';
import { parse } from 'yaml';

/** What a deployment file says about one container. */
export interface Container {
  /** The arguments of `node`. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** For each mount point, the local folder that stands for its volume. */
  readonly mounts: Readonly<Record<string, string>>;
}

interface ComposeService {
  readonly entrypoint?: string[];
  readonly command?: string[];
  readonly environment: Record<string, string>;
  readonly volumes: string[];
}

/** Writes a new installation's `.env` into `folder`, and returns its settings. */
export function makeEnv(folder: string): Record<string, string | undefined> {
  execFileSync('sh', ['deploy/docker/make-env.sh', join(folder, '.env')]);
  return parseEnv(readFileSync(join(folder, '.env'), 'utf8'));
}

/** Reads a service of docker-compose.yml. Its volumes are subfolders of `project`. */
export function composeContainer(name: string, settings: Readonly<Record<string, string | undefined>>, project: string): Container {
  const { services } = parse(readFileSync('docker-compose.yml', 'utf8'), { merge: true }) as { services: Record<string, ComposeService> };
  const { entrypoint = [], command = [], environment, volumes } = services[name] as ComposeService;
  const filled = (text: string): string =>
    text.replaceAll(/\$\{(\w+):([-?+])([^}]*)\}/g, (_, key: string, kind: string, word: string) => {
      if (kind === '?' && !settings[key]) throw new Error(`${key} is not set.`);
      return kind === '+' ? (settings[key] ? word : '') : settings[key] || word;
    });
  const mounts = volumes
    .map((volume) => filled(volume).split(':'))
    .map(([volume = '', path = '']) => [path, join(project, volume.replace(/^audit-key-/, 'audit-key/'))] as const);
  return {
    args: [...entrypoint.slice(1), ...command].map(filled),
    env: Object.fromEntries(Object.entries(environment).map(([key, value]) => [key, filled(value)])),
    mounts: { ...Object.fromEntries(mounts), '/audit-key': join(project, 'audit-key') },
  };
}

/** Runs containers as local processes. Mount points become local folders, and the `hosts` become loopback addresses. */
export class LocalEngine {
  constructor(private readonly hosts: Readonly<Record<string, number>>) {}

  /** Runs the container and resolves with its output. On failure, it rejects with the output. */
  async run(container: Container, ...args: string[]): Promise<string> {
    const local = this.localised(container);
    return (await promisify(execFile)(process.execPath, [...local.args, ...args], { env: local.env })).stdout;
  }

  start(container: Container): ReturnType<typeof spawn> {
    const { args, env } = this.localised(container);
    return spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'inherit'] });
  }

  localised({ args, env, mounts }: Container): { args: string[]; env: Record<string, string> } {
    for (const folder of Object.values(mounts)) mkdirSync(folder, { recursive: true });
    const local = (text: string): string =>
      text
        .replace(/(?<=^|=)\/[\w/.-]+$/, (path) => {
          const mountPoint = Object.keys(mounts).find((each) => `${path}/`.startsWith(`${each}/`));
          return mountPoint === undefined ? path : path.replace(mountPoint, mounts[mountPoint] ?? '');
        })
        .replaceAll(/(?<=@|\/\/)[a-z]+:\d+(?=\/|$)/g, (host) => (host in this.hosts ? `127.0.0.1:${String(this.hosts[host])}` : host));
    const settings = Object.entries(env).map(([key, value]) => [key, local(value)] as const);
    return { args: args.map(local), env: { PATH: process.env['PATH'] ?? '', HOST: '127.0.0.1', ...Object.fromEntries(settings) } };
  }
}
