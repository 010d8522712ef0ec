import { Injectable } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { Server } from '@nestjs/microservices';
import type { CustomTransportStrategy, MessageHandler } from '@nestjs/microservices';
import { CONSUMERS, QUESTIONS } from '@safeguard/contracts';
import { Clock, inSpans, ReadinessChecks, runInTrace, traceFrom } from '@safeguard/platform';
import type { SpanDescription } from '@safeguard/platform';
import { isObservable, lastValueFrom } from 'rxjs';
import { BrokerConnection } from './connection.js';
import { DeadLetterAlerts } from './dead-letter-alerts.service.js';
import { DeadLetterCollector } from './dead-letter.collector.js';
import { keepCauses } from './delivery-error.filter.js';
import { DeliveryContext } from './delivery.js';
import type { Received } from './delivery.js';
import type { Envelope } from './envelope.js';
import { EventLane } from './event-lane.js';
import { Messaging } from './messaging.options.js';
import { MessagingMetrics } from './messaging.metrics.js';
import { OutboxRelay } from './outbox.relay.js';
import { Publisher } from './publisher.js';
import { RequestLane } from './request-lane.js';
import { Settlement } from './settlement.js';
import { Subscription } from './subscription.js';
import { deadQueue, lanesOf, requestsQueue, topologyOf } from './topology.js';
import { runWithCauses } from './cause.js';

/**
 * The transport of a service: `@EventPattern` handlers get batches of their type, `@MessagePattern` handlers one question.
 * Pipes, guards, interceptors and filters of Nest apply; what a handler throws reaches the retry ladder unchanged.
 */
@Injectable()
export class RabbitMqServer extends Server implements CustomTransportStrategy {
  override readonly propagatesEventHandlerErrors: boolean = true;
  override readonly transportId = Symbol('safeguard-rabbitmq');
  private readonly connections: readonly BrokerConnection[];
  private readonly subscriptions: readonly Subscription[];
  private readonly lanes: ReadonlyMap<string, EventLane>;

  constructor(
    private readonly messaging: Messaging,
    publisher: Publisher,
    private readonly relay: OutboxRelay,
    collector: DeadLetterCollector,
    private readonly deadLetters: DeadLetterAlerts,
    metrics: MessagingMetrics,
    clock: Clock,
    readiness: ReadinessChecks,
    modules: ModulesContainer,
  ) {
    super();
    this.setOnProcessingEndHook(() => undefined); // the base class leaves it undefined
    keepCauses(modules);
    const { service, url } = messaging;
    // Short of memory or disk, a broker reads nothing more of a connection that publishes, not even the acknowledgements that would
    // relieve it. An answer is published, so questions have a connection of their own.
    const consumes = new BrokerConnection(url, `${service} consumes`);
    const answers = new BrokerConnection(url, `${service} answers`);
    this.connections = [consumes, answers];
    const settlement = new Settlement(publisher, clock);
    const events = (queue: string): EventLane =>
      new EventLane(queue, messaging, settlement, metrics, (type, batch) => this.handleBatch(queue, type, batch));
    const requests = new RequestLane(service, (envelope, question) => this.answer(envelope, question));
    const topology = topologyOf(messaging.tuning, [service]);
    this.lanes = new Map(lanesOf(service).map((queue) => [queue, events(queue)]));
    this.subscriptions = [
      ...[...this.lanes].map(([queue, lane]) => new Subscription(consumes, topology, queue, lane)),
      new Subscription(answers, topology, requestsQueue(service), requests),
      new Subscription(consumes, topology, deadQueue(service), collector),
    ];
    // The publisher declares the queues of all services, so the broker may refuse it alone: no alert would leave.
    readiness.register('messaging', () =>
      this.consuming && publisher.isOpen ? Promise.resolve() : Promise.reject(new Error('not connected')),
    );
  }

  /** Every queue has answered consume-ok. */
  get consuming(): boolean {
    return this.subscriptions.every(({ isOpen }) => isOpen);
  }

  /** Whether every event that the broker has confirmed so far is handled. True for a service that does not consume. */
  async isIdle(): Promise<boolean> {
    const idle = await Promise.all([...this.lanes.values()].map((lane) => lane.hasCaughtUp()));
    return idle.every(Boolean);
  }

  /** Calls back when every consumer is subscribed. A service whose handlers are not what the contracts say does not start. */
  listen(callback: (error?: unknown) => void): void {
    try {
      this.checkHandlers();
    } catch (error) {
      callback(error);
      return;
    }
    Promise.all(this.connections.map((connection) => connection.start())).then(() => {
      callback();
    }, callback);
  }

  /** Stop consuming, finish what is in hand within the grace, flush the outbox, close. */
  async close(): Promise<void> {
    const { graceMs } = this.messaging.tuning;
    await Promise.all(this.subscriptions.map((subscription) => subscription.end(graceMs)));
    await this.relay.stop();
    await Promise.all(this.connections.map((connection) => connection.close()));
  }

  on(): never {
    throw new Error('RabbitMqServer has no events: see its readiness check and its log');
  }

  unwrap(): never {
    throw new Error('The broker connection is not handed out');
  }

  private checkHandlers(): void {
    const handlers = [...this.messageHandlers];
    const doubled = handlers.filter(([, handler]) => handler.next !== undefined).map(([type]) => type);
    if (doubled.length > 0) throw new Error(`More than one handler for ${doubled.join(', ')}: the inbox marks a message once`);
    const typesOf = (isEvent: boolean): string[] =>
      handlers.filter(([, handler]) => (handler.isEventHandler ?? false) === isEvent).map(([type]) => type);
    const { service } = this.messaging;
    sameSet(
      `${service} events`,
      typesOf(true),
      CONSUMERS[service].map(({ type }) => type),
    );
    sameSet(
      `${service} questions`,
      typesOf(false),
      QUESTIONS.filter(({ answeredBy }) => answeredBy === service).map(({ message }) => message.type),
    );
  }

  private async handleBatch(
    queue: string,
    type: string,
    batch: readonly { readonly envelope: Envelope; readonly received: Received<object> }[],
  ): Promise<void> {
    const context = new DeliveryContext([queue, type, batch.map(({ envelope }) => envelope.id)]);
    const received = batch.map((delivery) => delivery.received);
    const causes = batch.map(({ envelope }) => ({ subject: envelope.subject, trace: traceFrom(envelope.traceparent) }));
    const traces = causes.map(({ trace }) => trace);
    await inSpans(traces, spanOf(queue, type, batch.length), () => runWithCauses(causes, () => this.invoke(type, received, context)));
    // Before the messages are settled: if this fails they come again, and their effects have their marks.
    await this.deadLetters.handled(batch.flatMap(({ envelope }) => envelope.replayOf ?? []));
  }

  private answer(envelope: Envelope, question: object): Promise<unknown> {
    const queue = requestsQueue(this.messaging.service);
    const context = new DeliveryContext([queue, envelope.type, [envelope.id]]);
    const trace = traceFrom(envelope.traceparent);
    return inSpans([trace], spanOf(queue, envelope.type, 1), () => runInTrace(trace, () => this.invoke(envelope.type, question, context)));
  }

  /** Awaits whatever the handler returns, an observable included: only then is the message settled. */
  private invoke(type: string, payload: unknown, context: DeliveryContext): Promise<unknown> {
    const handler = this.handlerOf(type);
    return new Promise((resolve, reject) => {
      this.onProcessingStartHook(this.transportId, context, async () => {
        try {
          const result: unknown = await handler(payload, context);
          resolve(isObservable(result) ? await lastValueFrom(result, { defaultValue: undefined }) : result);
        } catch (error) {
          reject(error instanceof Error ? error : new Error('a handler threw what is no error', { cause: error }));
        } finally {
          this.onProcessingEndHook(this.transportId, context);
        }
      });
    });
  }

  private handlerOf(type: string): MessageHandler {
    const handler = this.getHandlerByPattern(type);
    if (handler === null) throw new Error(`No handler for ${type}`);
    return handler;
  }
}

const spanOf = (queue: string, type: string, count: number): SpanDescription => ({
  name: `process ${type}`,
  kind: 'CONSUMER',
  attributes: {
    'messaging.system': 'rabbitmq',
    'messaging.operation.type': 'process',
    'messaging.destination.name': queue,
    'messaging.batch.message_count': count,
  },
});

function sameSet(what: string, actual: readonly string[], expected: readonly string[]): void {
  const missing = expected.filter((type) => !actual.includes(type));
  const undeclared = actual.filter((type) => !expected.includes(type));
  if (missing.length === 0 && undeclared.length === 0) return;
  const parts = [
    ...(missing.length > 0 ? [`no handler for ${missing.join(', ')}`] : []),
    ...(undeclared.length > 0 ? [`handlers that the contracts do not know: ${undeclared.join(', ')}`] : []),
  ];
  throw new Error(`${what}: ${parts.join('; ')}`);
}
