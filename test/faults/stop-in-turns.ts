import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { until } from '@safeguard/testing';
import type { Part, RunningSystem } from './running-system.js';

const SERVERS: readonly Part[] = ['rabbitmq', 'postgres'];

/** What is sent to a frozen process stays pending, where it can be seen. */
function isToldToStop(pid: number): boolean {
  const pending = BigInt(`0x${/ShdPnd:\s+(\w+)/.exec(readFileSync(`/proc/${String(pid)}/status`, 'utf8'))?.[1] ?? '0'}`);
  return [constants.signals.SIGINT, constants.signals.SIGTERM].some((signal) => (pending >> BigInt(signal - 1)) % 2n === 1n);
}

/** Ctrl-C with the services frozen, so that no order comes about by luck: who is told while the gateway still runs, and which servers are there for the others. */
export async function stopInTurns(
  system: RunningSystem,
  services: readonly Part[],
): Promise<{ first: Part[]; stillThere: Part[]; exitCode: number | null }> {
  const frozen = new Map(services.map((part) => [part, Number(system.pid(part))]));
  const told = (): Part[] => [...frozen].filter(([, pid]) => isToldToStop(pid)).map(([part]) => part);
  const thaw = (part: Part): void => {
    process.kill(Number(frozen.get(part)), 'SIGCONT');
    frozen.delete(part);
  };
  for (const pid of frozen.values()) {
    process.kill(pid, 'SIGSTOP');
    await until(() => /State:\s+T/.test(readFileSync(`/proc/${String(pid)}/status`, 'utf8')));
  }
  const stopped = system.stop();
  await until(() => told().length > 0);
  const first = told();
  first.forEach(thaw);
  await until(() => told().length === frozen.size);
  const stillThere = SERVERS.filter((part) => system.pid(part) !== undefined);
  told().forEach(thaw);
  return { first, stillThere, exitCode: await stopped };
}
