import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '@safeguard/testing';
import { claimPort } from '../../deploy/local/runtime/ports.mjs';
import type { Part, RunningSystem } from './running-system.js';

const SERVICES = ['issuer', 'country-risk', 'reintegration-partner', 'notification', 'intake', 'gateway'] as const satisfies Part[];
type Service = (typeof SERVICES)[number];

export interface Replica {
  readonly address: string;
  readonly process: ChildProcess;
}

export function settingsOf(system: RunningSystem, service: Part): NodeJS.ProcessEnv {
  const entries = readFileSync(`/proc/${String(system.pid(service))}/environ`, 'utf8').split('\0');
  const pairs = entries.map((entry) => [entry.slice(0, entry.indexOf('=')), entry.slice(entry.indexOf('=') + 1)] as const);
  return Object.fromEntries(pairs.filter(([name]) => name !== '' && !name.startsWith('NODE_CHANNEL')));
}

/**
 * Starts a second process of every service, with the settings of the first. The second gateway calls the second replicas. Nothing restarts
 * them.
 */
export async function startSecondReplicas(system: RunningSystem): Promise<Record<Service, Replica>> {
  const replicas = {} as Record<Service, Replica>;
  const upstreams: NodeJS.ProcessEnv = {};
  for (const service of SERVICES) {
    const PORT = String(await claimPort());
    const log = openSync(join(system.folder, `logs/${service}-2.log`), 'a');
    const child = spawn(process.execPath, ['--import', './deploy/local/runtime/exit-with-parent.mjs', `dist/apps/${service}/src/main.js`], {
      env: { ...settingsOf(system, service), ...(service === 'gateway' ? upstreams : {}), PORT },
      stdio: ['ignore', log, log, 'ipc'],
    });
    replicas[service] = { address: `http://127.0.0.1:${PORT}`, process: child };
    upstreams[service === 'issuer' ? 'ISSUER_API_URL' : `${service.toUpperCase().replaceAll('-', '_')}_URL`] = replicas[service].address;
  }
  for (const service of SERVICES) await until(() => isReady(replicas[service]), 180_000, `the second ${service} to be ready`);
  return replicas;
}

export async function isReady({ address }: Replica): Promise<boolean> {
  return (await fetch(`${address}/health/ready`).catch(() => undefined))?.ok === true;
}
