import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { until } from '@safeguard/testing';
import type { Part, RunningSystem } from './running-system.js';

const SERVERS: readonly Part[] = ['rabbitmq', 'postgres'];

/** Whether a stop signal is pending. A frozen process keeps its signals pending, where they can be observed. */
function hasPendingStopSignal(pid: number): boolean {
  const pending = BigInt(`0x${/ShdPnd:\s+(\w+)/.exec(readFileSync(`/proc/${String(pid)}/status`, 'utf8'))?.[1] ?? '0'}`);
  return [constants.signals.SIGINT, constants.signals.SIGTERM].some((signal) => (pending >> BigInt(signal - 1)) % 2n === 1n);
}

/**
 * Sends Ctrl-C while the services are frozen, so that the order is not left to chance. Returns the services that are signalled first, and
 * the servers that are still running when the others are signalled.
 */
export async function observeShutdownOrder(
  system: RunningSystem,
  services: readonly Part[],
): Promise<{ first: Part[]; stillThere: Part[]; exitCode: number | null }> {
  const frozen = new Map(services.map((part) => [part, Number(system.pid(part))]));
  const signalled = (): Part[] => [...frozen].filter(([, pid]) => hasPendingStopSignal(pid)).map(([part]) => part);
  const thaw = (part: Part): void => {
    process.kill(Number(frozen.get(part)), 'SIGCONT');
    frozen.delete(part);
  };
  for (const pid of frozen.values()) {
    process.kill(pid, 'SIGSTOP');
    await until(() => /State:\s+T/.test(readFileSync(`/proc/${String(pid)}/status`, 'utf8')));
  }
  const stopped = system.stop();
  await until(() => signalled().length > 0);
  const first = signalled();
  first.forEach(thaw);
  await until(() => signalled().length === frozen.size);
  const stillThere = SERVERS.filter((part) => system.pid(part) !== undefined);
  signalled().forEach(thaw);
  return { first, stillThere, exitCode: await stopped };
}
