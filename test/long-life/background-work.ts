import type { INestApplication } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { DueTasks, metrics } from '@safeguard/platform';

/** Runs every declared task of these services until no work remains, ignoring the tasks' intervals. */
export async function runEveryTask(apps: readonly INestApplication[]): Promise<void> {
  const providers = apps.flatMap((app) => [...app.get(ModulesContainer).values()].flatMap((module) => [...module.providers.values()]));
  for (const worker of new Set(providers.map(({ instance }) => instance))) {
    if (!(worker instanceof DueTasks)) continue;
    worker.endRests();
    await worker.runDue();
  }
}

const failures = () => metrics.getSingleMetric('due_work_failures_total')!;

/** The counter belongs to the process, which may have run other test files. */
export const forgetFailedTasks = (): void => failures().reset();

/** Returns the tasks that have failed since then. A worker only logs and counts a failure. */
export async function failedTasks(): Promise<unknown[]> {
  return (await failures().get()).values.map(({ labels }) => labels['task']);
}
