import { Controller, Injectable, Module } from '@nestjs/common';
import { EventPattern, MessagePattern, Payload } from '@nestjs/microservices';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import {
  CitationQuestion,
  ConcernRaised,
  FollowUpRecorded,
  messageOf,
  ReturnClosed,
  ReturnDeparted,
  ReturnErased,
  ReturnReopened,
  ReturnRevised,
  ReturnSubmitted,
  ReturnWithdrawn,
  ReviewBasisQuestion,
  ReviewsQuestion,
  RiskReviewReasonsQuestion,
  RiskReviewStandingQuestion,
} from '@safeguard/contracts';
import type { EvidenceRecord, Facts, MessageClass, ServiceName } from '@safeguard/contracts';
import { AUDIT_SQL } from '@safeguard/audit';
import { PersistenceModule } from '@safeguard/persistence';
import { createService, newId, traceFrom } from '@safeguard/platform';
import type { Override } from '@safeguard/platform';
import { testSchema, until } from '@safeguard/testing';
import { connect } from 'amqplib';
import type { Channel, ConfirmChannel, ConsumeMessage, GetMessage } from 'amqplib';
import { closeConnection } from '../src/connection.js';
import { envelopeHeaders } from '../src/envelope.js';
import { MESSAGING_SQL, MessagingModule, RabbitMqServer } from '../src/index.js';
import type { MessagingTuning, Received } from '../src/index.js';
import { Publisher } from '../src/publisher.js';
import { Resender } from '../src/resender.js';
import { exchangeOf, requestsQueue } from '../src/topology.js';

/** The library's tables and one effect: the highest revision seen of a case, and how often it was written. */
export const TEST_SCHEMA = testSchema(
  `GRANT INSERT ON audit_entry TO PUBLIC;
   CREATE TABLE effect (case_ref uuid PRIMARY KEY, revision int NOT NULL, times int NOT NULL DEFAULT 1);
   GRANT SELECT, INSERT, UPDATE, DELETE ON outbox, sent_message, inbox, dead_letter, dead_letter_act, effect TO PUBLIC;`,
  AUDIT_SQL,
  MESSAGING_SQL,
);

export const RECORD_EFFECT = `
  INSERT INTO effect (case_ref, revision) SELECT * FROM unnest($1::uuid[], $2::int[])
  ON CONFLICT (case_ref) DO UPDATE SET revision = greatest(effect.revision, excluded.revision), times = effect.times + 1`;

/** The behaviour of a test's handlers. */
@Injectable()
export class Script {
  events: (batch: Received<ReturnSubmitted>[]) => unknown = () => undefined;
  question: (question: RiskReviewStandingQuestion) => unknown = () => ({ stands: true, reasons: [] });
}

@Controller()
export class CountryRiskConsumer {
  constructor(readonly script: Script) {}

  @EventPattern<string>(ReturnSubmitted.type) onSubmitted(@Payload() batch: Received<ReturnSubmitted>[]): unknown {
    return this.script.events(batch);
  }

  @EventPattern<string>(ReturnRevised.type) onRevised(@Payload() batch: Received<ReturnRevised>[]): unknown {
    return this.script.events(batch);
  }

  @EventPattern<string>(ReturnWithdrawn.type) onWithdrawn(): void {
    return undefined;
  }

  @EventPattern<string>(ReturnClosed.type) onClosed(): void {
    return undefined;
  }

  @EventPattern<string>(ReturnReopened.type) onReopened(): void {
    return undefined;
  }

  @EventPattern<string>(ReturnDeparted.type) onDeparted(): void {
    return undefined;
  }

  @EventPattern<string[]>([ReturnErased.type, FollowUpRecorded.type, ConcernRaised.type]) onOthers(): void {
    return undefined;
  }

  /** Unused in these tests. */
  @MessagePattern<string>(ReviewBasisQuestion.type) basis(): object {
    return {};
  }
  @MessagePattern<string>(CitationQuestion.type) citation(): object {
    return {};
  }
  @MessagePattern<string>(ReviewsQuestion.type) reviews(): object {
    return { reviews: [] };
  }
  @MessagePattern<string>(RiskReviewStandingQuestion.type) answer(@Payload() question: RiskReviewStandingQuestion): unknown {
    return this.script.question(question);
  }

  @MessagePattern<string>(RiskReviewReasonsQuestion.type) reasons(): object {
    return { safeguards: [], destination: {} };
  }
}

export const FAST: Partial<MessagingTuning> = { ladderMs: [60, 120, 180, 240], graceMs: 3_000, confirmWithinMs: 3_000 };

export interface ServiceUnderTest {
  readonly app: NestFastifyApplication;
  readonly script: Script;
}

/** Starts a service that uses the library. `consuming` also starts its transport. */
export async function serviceUnderTest(options: {
  readonly service: ServiceName;
  readonly amqpUrl: string;
  readonly databaseUrl: string;
  readonly controllers?: readonly (new (...args: never[]) => object)[];
  readonly tuning?: Partial<MessagingTuning>;
  readonly overrides?: readonly Override[];
  readonly consuming?: boolean;
}): Promise<ServiceUnderTest> {
  @Module({})
  class ServiceModule {}
  const app = await createService(
    {
      name: options.service,
      module: {
        module: ServiceModule,
        imports: [
          PersistenceModule.forRoot({ url: options.databaseUrl, entities: [] }),
          MessagingModule.forRoot({ service: options.service, url: options.amqpUrl, tuning: { ...FAST, ...options.tuning } }),
        ],
        controllers: [...(options.controllers ?? [])],
        providers: [Script],
      },
      strategy: (created) => ({ strategy: created.get(RabbitMqServer) }),
    },
    options.overrides ?? [],
  );
  try {
    if (options.consuming === true) await app.startAllMicroservices();
  } catch (error) {
    await app.close();
    throw error;
  }
  return { app, script: app.get(Script) };
}

/** On a new broker, a service starts by resending what it has sent so far. A test that counts messages must wait until that is over. */
export async function readyToSend(app: NestFastifyApplication): Promise<void> {
  await until(() => app.get(Publisher).ready && app.get(Resender).isUpToDate);
}

export function submitted(overrides: Partial<ReturnSubmitted> & { facts?: Facts; evidence?: EvidenceRecord[] } = {}): ReturnSubmitted {
  return messageOf(ReturnSubmitted, {
    caseRef: newId(),
    revision: 1,
    recordedAt: '2026-03-01T10:00:00.000Z',
    authority: 'authority-north',
    destinationCountry: 'NG',
    destinationRegion: null,
    travelWindow: { earliest: '2026-04-01', latest: '2026-04-03' },
    persons: [],
    facts: { pregnancy: 'no' },
    evidence: [],
    addedServices: [],
    excludedPlaces: [],
    ...overrides,
  });
}

/** Copies a message's fields, so that a test can change some. */
export const plain = (message: object): Record<string, unknown> => Object.fromEntries(Object.entries(message));

export interface EventOptions {
  readonly id?: string;
  readonly exchange?: string;
  readonly key?: string;
  readonly content?: Buffer;
  readonly headers?: Record<string, unknown>;
}

/**
 * Waits for deliveries in flight. Makes two round trips, because deliveries in flight at the broker's first reply arrive before the second.
 */
export async function catchUp(channel: Channel): Promise<void> {
  await channel.checkExchange('amq.direct');
  await channel.checkExchange('amq.direct');
}

/** A raw broker client, to observe from outside and to send what our code never would. */
export class Probe {
  private constructor(
    private readonly connection: Awaited<ReturnType<typeof connect>>,
    readonly channel: ConfirmChannel,
  ) {}

  static async open(url: string): Promise<Probe> {
    const connection = await connect(url, { noDelay: true });
    connection.on('error', () => undefined);
    const channel = await connection.createConfirmChannel();
    channel.on('error', () => undefined);
    return new Probe(connection, channel);
  }

  async send(exchange: string, key: string, content: Buffer, properties: Record<string, unknown>): Promise<void> {
    this.channel.publish(exchange, key, content, { persistent: true, ...properties });
    await this.channel.waitForConfirms();
  }

  /** Waits until the probe's taps have received every message that the broker has confirmed so far. */
  catchUp(): Promise<void> {
    return catchUp(this.channel);
  }

  /** Sends an event as another service would, with any faults given in `options`. Returns its id. */
  async sendEvent(message: object, options: EventOptions = {}): Promise<string> {
    const messageClass = message.constructor as MessageClass;
    const id = options.id ?? newId();
    const at = new Date('2026-03-01T10:00:00Z');
    const envelope = envelopeHeaders({ id, messageClass, message, service: 'intake', at, trace: traceFrom(undefined) });
    const content = options.content ?? Buffer.from(JSON.stringify(message));
    await this.send(options.exchange ?? exchangeOf(messageClass), options.key ?? messageClass.type, content, {
      messageId: id,
      type: messageClass.type,
      contentType: 'application/json',
      headers: { ...envelope, ...options.headers },
    });
    return id;
  }

  async depth(queue: string): Promise<number> {
    return (await this.channel.checkQueue(queue)).messageCount;
  }

  get(queue: string): Promise<GetMessage | false> {
    return this.channel.get(queue, { noAck: true });
  }

  /** Collects the messages that arrive on a private queue bound to a key. */
  async tap(exchange: string, key: string): Promise<ConsumeMessage[]> {
    const { queue } = await this.channel.assertQueue('', { exclusive: true, durable: false });
    await this.channel.bindQueue(queue, exchange, key);
    const seen: ConsumeMessage[] = [];
    await this.channel.consume(queue, (message) => message !== null && seen.push(message), { noAck: true });
    return seen;
  }

  /** Answers every question in place of a service. A test may change the returned answer object later. */
  async answerFor<A extends object>(service: string, answer: A): Promise<A> {
    await this.channel.consume(requestsQueue(service), (message) => {
      if (message === null) return;
      const { replyTo, correlationId } = message.properties as { replyTo: string; correlationId: string };
      this.channel.sendToQueue(replyTo, Buffer.from(JSON.stringify(answer)), { correlationId, contentType: 'application/json' });
      this.channel.ack(message);
    });
    return answer;
  }

  async close(): Promise<void> {
    await closeConnection(this.connection);
  }
}
