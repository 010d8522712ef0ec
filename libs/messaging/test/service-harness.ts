import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import type { MessageClass } from '@safeguard/contracts';
import { accountPseudonym } from '@safeguard/contracts';
import { Clock, newId } from '@safeguard/platform';
import type { ServiceOptions } from '@safeguard/platform';
import { AdjustableClock, KEPT_ALIVE, testDatabase, testIssuer, testVhost, until } from '@safeguard/testing';
import type { DatabaseService, TestDatabase, TestIssuer, TestVhost } from '@safeguard/testing';
import type { ConsumeMessage } from 'amqplib';
import pg from 'pg';
import request from 'supertest';
import { RabbitMqServer } from '../src/index.js';
import { drain, serviceWithoutTimers, settle } from './drain.js';
import { Probe } from './harness.js';

export type User = Parameters<TestIssuer['token']>[0];

/** The private infrastructure of a service under test. */
export interface TestEnvironment {
  readonly app: NestFastifyApplication;
  readonly clock: AdjustableClock;
  readonly database: TestDatabase;
  readonly vhost: TestVhost;
  readonly issuer: TestIssuer;
  readonly db: pg.Pool;
  readonly probe: Probe;
}

/** The parts from which the service's configuration is built. */
export type Addresses = Pick<TestEnvironment, 'database' | 'vhost' | 'issuer'>;

/** Runs one service on real infrastructure. A probe plays its peer services. */
export abstract class ServiceHarness {
  private readonly seen = new Map<string, ConsumeMessage[]>();

  protected constructor(private readonly environment: TestEnvironment) {}

  protected static async createEnvironment(
    service: DatabaseService,
    schema: Parameters<typeof testDatabase>[1],
    now: string,
    optionsOf: (addresses: Addresses) => ServiceOptions,
  ): Promise<TestEnvironment> {
    const [database, vhost, issuer] = await Promise.all([testDatabase(service, schema), testVhost(), testIssuer()]);
    const clock = new AdjustableClock(now);
    const app = await serviceWithoutTimers(optionsOf({ database, vhost, issuer }), [[Clock, clock]]);
    await app.startAllMicroservices();
    await app.listen(0, '127.0.0.1');
    await until(() => app.get(RabbitMqServer).consuming);
    const db = new pg.Pool({ connectionString: database.superUrl, max: 2 });
    db.on('error', () => undefined);
    return { app, clock, database, vhost, issuer, db, probe: await Probe.open(vhost.url) };
  }

  get app(): NestFastifyApplication {
    return this.environment.app;
  }
  get clock(): AdjustableClock {
    return this.environment.clock;
  }
  get database(): TestDatabase {
    return this.environment.database;
  }
  get issuer(): TestIssuer {
    return this.environment.issuer;
  }
  get probe(): Probe {
    return this.environment.probe;
  }
  /** A superuser connection. */
  get db(): pg.Pool {
    return this.environment.db;
  }

  /** Returns the pseudonym by which messages name this subject's account. */
  pseudonymOf(sub: string): string {
    return accountPseudonym({ userId: `${this.environment.issuer.issuers[0]?.issuer ?? ''}|${sub}` });
  }

  async stop(): Promise<void> {
    const { app, probe, db, issuer, database, vhost } = this.environment;
    await app.close();
    await Promise.all([probe.close(), db.end(), issuer.close()]);
    await Promise.all([database.drop(), vhost.remove()]);
  }

  /** Starts collecting the messages of these types that are published through `exchange`. */
  protected async watchAt(exchange: string, types: readonly MessageClass[]): Promise<void> {
    for (const { type } of types) this.seen.set(type, await this.probe.tap(exchange, type));
  }

  /** Returns the published messages, in order. */
  published<T extends object>(messageClass: MessageClass<T>, matches: (message: T) => boolean = () => true): T[] {
    const messages = this.seen.get(messageClass.type) ?? [];
    return messages.map((message) => JSON.parse(message.content.toString()) as T).filter(matches);
  }

  /** Waits until every message is handled, sent and visible in `published`. It runs no due work. */
  async settled(): Promise<void> {
    await settle([this.app]);
    await this.probe.catchUp();
  }

  /** Runs all due work, and waits until every message is handled, sent and visible in `published`. */
  async drain(): Promise<void> {
    await drain(this.app, { idle: () => this.idle() });
    await this.probe.catchUp();
  }

  /** Waits for work that a task has begun and left running. */
  protected idle(): Promise<void> {
    return Promise.resolve();
  }

  async call(
    user: User,
    method: 'get' | 'post' | 'patch' | 'delete',
    path: string,
    body?: object,
    headers: Record<string, string> = {},
  ): Promise<request.Response> {
    const token = await this.environment.issuer.token(user);
    const call = request(this.app.getHttpServer())[method](path).agent(KEPT_ALIVE).set('authorization', `Bearer ${token}`);
    if (method !== 'get') void call.set('idempotency-key', newId());
    return call.set(headers).send(body);
  }

  async rows<T extends object>(sql: string, values: readonly unknown[] = []): Promise<T[]> {
    return (await this.db.query<T & pg.QueryResultRow>(sql, [...values])).rows;
  }
}
