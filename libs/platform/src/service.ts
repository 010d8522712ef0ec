import { Module } from '@nestjs/common';
import type { DynamicModule, Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { CustomStrategy } from '@nestjs/microservices';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import type { FastifyReply } from 'fastify';
import { Logger } from 'nestjs-pino';
import { loadConfig } from './config.js';
import { registerOperations } from './health/operations.js';
import { answerClientError } from './http/client-error.js';
import { registerBodyParsers } from './http/body-parsers.js';
import { closeConnectionsAtStop } from './http/close-connections.js';
import { dropForwardedPorts } from './http/forwarded-ports.js';
import { refuseUnknownMethods } from './http/known-methods.js';
import { observeRequests } from './http/observe-requests.js';
import { answerOneAfterAnother } from './http/one-after-another.js';
import { readOnBeforeAnswers } from './http/read-on.js';
import type { StreamedRoute } from './http/raw-body.js';
import { RefuseUndeclaredInput } from './http/undeclared-input.js';
import { loggingModule } from './logging.js';
import { PlatformModule } from './platform.module.js';
import { problemOf } from './problem/problem-of.js';
import { ProblemFilter, sendProblem } from './problem/problem.filter.js';
import { problemValidationPipe } from './problem/validation.js';
import { ServiceConfig } from './service.config.js';

export interface ServiceOptions {
  readonly name: string;
  readonly module: Type | DynamicModule;
  /** Transport of the service's message handlers, built from what the module provides. */
  readonly strategy?: (app: NestFastifyApplication) => CustomStrategy | undefined;
  /** Used when PORT is not set. */
  readonly port?: number;
  /** Largest JSON body; 1 MB unless said otherwise. */
  readonly bodyLimitBytes?: number;
  /** Routes that read their body as a stream, with their own limit. */
  readonly streamedRoutes?: readonly StreamedRoute[];
  /** Addresses of reverse proxies whose X-Forwarded-For is believed; nobody's unless given. */
  readonly trustedProxies?: readonly string[];
  /** Whether `currentTrace()` knows the request being handled; a service that writes and publishes needs it. */
  readonly traceContext?: boolean;
  /** Last changes before the application initialises: plugins, hooks. */
  readonly configure?: (app: NestFastifyApplication) => Promise<void> | void;
}

/** A provider token and the value that takes its place, in tests. */
export type Override = readonly [token: unknown, value: unknown];

@Module({})
class ServiceRoot {}

const MEGABYTE = 1_048_576;

function adapterFor(options: ServiceOptions): FastifyAdapter {
  return new FastifyAdapter({
    bodyLimit: options.bodyLimitBytes ?? MEGABYTE,
    skipMiddie: true,
    trustProxy: options.trustedProxies === undefined ? false : [...options.trustedProxies],
    // Longer than the gateway keeps its side open, so that it never writes into a connection that just closed.
    keepAliveTimeout: 75_000,
    requestTimeout: 300_000,
    clientErrorHandler: (error, socket) => {
      answerClientError(error, socket);
    },
    // An address that no route can take: the framework's own answer would repeat it.
    frameworkErrors: (error: unknown, _request: unknown, reply: FastifyReply) => {
      sendProblem(reply, problemOf(error));
    },
    routerOptions: { maxParamLength: 200 },
  });
}

async function instantiate(root: DynamicModule, adapter: FastifyAdapter, overrides: readonly Override[]): Promise<NestFastifyApplication> {
  const settings = { bodyParser: false, bufferLogs: true, abortOnError: false } as const;
  if (overrides.length === 0) return NestFactory.create<NestFastifyApplication>(root, adapter, settings);
  // Only tests replace providers; the testing package is not part of a production install.
  const { Test } = await import('@nestjs/testing');
  let builder = Test.createTestingModule({ imports: [root] });
  for (const [token, value] of overrides) builder = builder.overrideProvider(token).useValue(value);
  const module = await builder.compile();
  return module.createNestApplication<NestFastifyApplication>(adapter, settings);
}

/** An initialised application that neither listens nor consumes yet: `startAllMicroservices()` and `listen()` do. */
export async function createService(options: ServiceOptions, overrides: readonly Override[] = []): Promise<NestFastifyApplication> {
  const config = loadConfig(ServiceConfig);
  const root: DynamicModule = {
    module: ServiceRoot,
    imports: [loggingModule(config.LOG_LEVEL, options.name), PlatformModule, options.module],
  };
  const app = await instantiate(root, adapterFor(options), overrides);
  app.useLogger(app.get(Logger));
  app.useGlobalFilters(new ProblemFilter());
  app.useGlobalInterceptors(new RefuseUndeclaredInput());
  app.useGlobalPipes(problemValidationPipe());
  const fastify = app.getHttpAdapter().getInstance();
  answerOneAfterAnother(fastify);
  if (options.trustedProxies !== undefined) dropForwardedPorts(fastify);
  observeRequests(fastify, options.traceContext ?? true);
  registerBodyParsers(fastify, options.streamedRoutes ?? []);
  readOnBeforeAnswers(fastify, options.streamedRoutes ?? []);
  closeConnectionsAtStop(fastify);
  refuseUnknownMethods(fastify);
  const strategy = options.strategy?.(app);
  if (strategy !== undefined) app.connectMicroservice(strategy, { inheritAppConfig: true });
  await options.configure?.(app);
  await app.init();
  // After `init`: from then on a failure of theirs is a problem too.
  registerOperations(app, options.name);
  await fastify.ready();
  return app;
}
