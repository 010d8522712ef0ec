import { Logger } from '@nestjs/common';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { loadConfig } from './config.js';
import { ReadinessChecks } from './health/readiness-checks.js';
import { useOutgoingProxy } from './outgoing/outgoing-proxy.js';
import { createService } from './service.js';
import type { ServiceOptions } from './service.js';
import { ServiceConfig } from './service.config.js';
import { startTracing } from './tracing/start-tracing.js';

let ownsProcess = false;

/**
 * What the service remembers is not true any more: it ends at once, since work in hand would go by that. Returns only where the process is
 * not the service's own, as in tests.
 */
export function startAnew(why: string, fields: Readonly<Record<string, string>>): void {
  if (!ownsProcess) return;
  new Logger('Service').fatal(fields, `${why}: the process ends and is started anew`);
  Logger.flush(); // lines are held back during the start
  process.exit(1);
}

/**
 * Runs a service until it is told to stop. A configuration that is not usable, or any failure at start, ends the process
 * with 1; so options that read the configuration are given as a function.
 */
export async function startService(service: ServiceOptions | (() => ServiceOptions)): Promise<void> {
  ownsProcess = true;
  try {
    const options = typeof service === 'function' ? service() : service;
    const config = loadConfig(ServiceConfig);
    await useOutgoingProxy();
    const stopTracing = await startTracing(options.name);
    const app = await createService(options);
    stopOnSignal(app, config.STOP_GRACE_SECONDS * 1000, stopTracing);
    await app.startAllMicroservices();
    await app.listen(config.PORT ?? options.port ?? 0, config.HOST);
    new Logger('Service').log({ address: await app.getUrl() }, 'ready');
  } catch (error) {
    process.stderr.write(`cannot start: ${error instanceof Error ? error.message : 'unknown failure'}\n`);
    process.exit(1);
  }
}

/**
 * SIGTERM or SIGINT: not ready any more, then Nest's order. `onModuleDestroy` while everything still runs, then consumers
 * and the HTTP server stop taking work and finish what is in hand, then `onApplicationShutdown` flushes outboxes and ends pools.
 */
function stopOnSignal(app: NestFastifyApplication, graceMs: number, stopTracing: () => Promise<void>): void {
  const logger = new Logger('Service');
  let stopping = false;
  const stop = (signal: string): void => {
    if (stopping) return;
    stopping = true;
    logger.log({ signal }, 'stopping');
    app.get(ReadinessChecks).stop();
    setTimeout(() => {
      logger.error('work in hand did not end in time');
      process.exit(1);
    }, graceMs).unref();
    app.close().then(
      async () => {
        await stopTracing();
        logger.log('stopped');
        process.exit(0);
      },
      (error: unknown) => {
        logger.error({ err: error }, 'stop failed');
        process.exit(1);
      },
    );
  };
  process.on('SIGTERM', stop);
  process.on('SIGINT', stop);
  const fail = (error: unknown): void => {
    logger.fatal({ err: error }, 'unhandled failure: the process ends and is started anew');
    process.exit(1);
  };
  process.on('uncaughtException', fail);
  process.on('unhandledRejection', fail);
}
