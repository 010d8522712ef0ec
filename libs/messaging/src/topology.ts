import { CONSUMERS, EVENTS, laneOf, LIVE_EVENTS, QUESTIONS, SERVICES_OF_THE_MESH } from '@safeguard/contracts';
import type { MessageClass, ServiceName } from '@safeguard/contracts';
import type { MessagingTuning } from './messaging.options.js';

export const EVENTS_EXCHANGE = 'safeguard.events';
/** Hints for open browsers: published without `mandatory`, since nobody need be watching. */
export const LIVE_EXCHANGE = 'safeguard.live';

/** A question past this is worth nothing: nobody waits for its answer any more. */
const QUESTION_TTL_MS = 30_000;
/**
 * Set because newer brokers would put 20, and drop a dead letter that its collector could not store twenty times. The
 * collector keeps what it cannot store in hand, so this counts lost connections only.
 */
const NEVER = 1_000_000;

export const eventsQueue = (service: string): string => `${service}.events`;
export const deadQueue = (service: string): string => `${service}.dead`;
export const requestsQueue = (service: string): string => `${service}.requests`;

const queueOf = (service: ServiceName, message: MessageClass): string => `${service}.${laneOf(message)}`;

/** The queues from which a service takes events, each at its own pace. */
export const lanesOf = (service: ServiceName): string[] => [...new Set(CONSUMERS[service].map((message) => queueOf(service, message)))];

/** `intake.retry.10s`: one queue for each wait, because a broker looks at expiry only at the head of a queue. */
export function retryQueue(service: string, delayMs: number): string {
  if (delayMs % 60_000 === 0) return `${service}.retry.${String(delayMs / 60_000)}m`;
  if (delayMs % 1_000 === 0) return `${service}.retry.${String(delayMs / 1_000)}s`;
  return `${service}.retry.${String(delayMs)}ms`;
}

export interface QueueDeclaration {
  readonly name: string;
  readonly arguments: Readonly<Record<string, string | number>>;
}

export interface Binding {
  readonly queue: string;
  readonly exchange: string;
  readonly key: string;
}

export interface Topology {
  readonly exchanges: readonly string[];
  readonly queues: readonly QueueDeclaration[];
  readonly bindings: readonly Binding[];
  /** A broker keeps a binding for ever: those of a time when a service had one queue for everything. */
  readonly formerBindings: readonly Binding[];
}

/** Dead-lettered at least once: the broker lets go of a message only when the target queue has confirmed it. */
function deadLetteredTo(queue: string): Record<string, string> {
  return {
    'x-dead-letter-exchange': '',
    'x-dead-letter-routing-key': queue,
    'x-dead-letter-strategy': 'at-least-once',
    'x-overflow': 'reject-publish',
  };
}

function queuesOf(service: ServiceName, tuning: Pick<MessagingTuning, 'ladderMs' | 'deliveryLimit'>): QueueDeclaration[] {
  const quorum = { 'x-queue-type': 'quorum' };
  return [
    { name: deadQueue(service), arguments: { ...quorum, 'x-delivery-limit': NEVER } },
    ...lanesOf(service).map((name) => ({
      name,
      arguments: { ...quorum, 'x-delivery-limit': tuning.deliveryLimit, ...deadLetteredTo(deadQueue(service)) },
    })),
    ...tuning.ladderMs.map((delayMs) => ({
      name: retryQueue(service, delayMs),
      arguments: { ...quorum, 'x-message-ttl': delayMs, ...deadLetteredTo(eventsQueue(service)) },
    })),
    { name: requestsQueue(service), arguments: { ...quorum, 'x-message-ttl': QUESTION_TTL_MS, 'x-delivery-limit': 2 } },
  ];
}

/**
 * Everything the mesh needs on a broker. Who publishes declares all of it: an event sent before its consumer ever ran is kept.
 * Who consumes needs no more than the part of its own service.
 */
export function topologyOf(
  tuning: Pick<MessagingTuning, 'ladderMs' | 'deliveryLimit'>,
  services: readonly ServiceName[] = SERVICES_OF_THE_MESH,
): Topology {
  const consumed = services.flatMap((service) => CONSUMERS[service].map((message) => ({ service, message })));
  const binding = (queue: string, { type }: MessageClass): Binding => ({ queue, exchange: EVENTS_EXCHANGE, key: type });
  return {
    exchanges: [EVENTS_EXCHANGE, LIVE_EXCHANGE],
    queues: services.flatMap((service) => queuesOf(service, tuning)),
    bindings: consumed.map(({ service, message }) => binding(queueOf(service, message), message)),
    formerBindings: consumed
      .filter(({ message }) => laneOf(message) !== 'events')
      .map(({ service, message }) => binding(eventsQueue(service), message)),
  };
}

const EVENT_CLASSES: ReadonlyMap<string, MessageClass> = new Map(EVENTS.map(({ message }) => [message.type, message]));
const QUESTION_CLASSES: ReadonlyMap<string, MessageClass> = new Map(QUESTIONS.map(({ message }) => [message.type, message]));

export function eventClass(type: string): MessageClass | undefined {
  return EVENT_CLASSES.get(type);
}

export function questionClass(type: string): MessageClass | undefined {
  return QUESTION_CLASSES.get(type);
}

/** The service that answers a question of this type. */
export function answererOf(type: string): string | undefined {
  return QUESTIONS.find(({ message }) => message.type === type)?.answeredBy;
}

export function exchangeOf(messageClass: MessageClass): string {
  return LIVE_EVENTS.includes(messageClass) ? LIVE_EXCHANGE : EVENTS_EXCHANGE;
}
