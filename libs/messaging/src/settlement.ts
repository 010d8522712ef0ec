import { Logger } from '@nestjs/common';
import type { ConsumeMessage } from 'amqplib';
import { newId } from '@safeguard/platform';
import type { Clock } from '@safeguard/platform';
import { ATTEMPT_HEADER, failuresOf, REPLAY_HEADER } from './envelope.js';
import type { Session } from './delivery.js';
import { UNATTEMPTED } from './failure.js';
import type { DeathReason } from './failure.js';
import type { Publisher } from './publisher.js';
import { pause } from './pause.js';

export const DEATH = {
  id: 'x-safeguard-death-id',
  reason: 'x-safeguard-reason',
  error: 'x-safeguard-error',
  attempts: 'x-safeguard-attempts',
  queue: 'x-safeguard-queue',
  at: 'x-safeguard-died-at',
} as const;

/**
 * Broker headers that a copy must not carry. With `x-death`, the broker drops a message that passes the same queue twice as a cycle. `CC`
 * would send copies elsewhere.
 */
const BROKER_HEADERS = /^(x-death|x-(first|last)-death-.*|x-delivery-count|x-acquired-count|CC|BCC)$/;
const OWN_HEADERS = /^(cloudEvents:.*|traceparent|tracestate|x-safeguard-.*)$/;
/** Leaves room in a frame for the headers that are added. */
const MAX_HEADERS = 32_768;

type HeaderTable = Readonly<Record<string, unknown>>;

function only(headers: HeaderTable, keep: (name: string) => boolean): Record<string, unknown> {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => keep(name)));
}

/** Returns the headers unchanged, or only the envelope if they could overflow a frame. */
function bounded(headers: HeaderTable): HeaderTable {
  return JSON.stringify(headers).length <= MAX_HEADERS ? headers : only(headers, (name) => OWN_HEADERS.test(name));
}

function carriedHeaders(headers: HeaderTable | undefined): Record<string, unknown> {
  return only(bounded(headers ?? {}), (name) => !BROKER_HEADERS.test(name));
}

/** Returns the headers for replaying a dead letter, with its attempts reset. */
export function replayHeadersOf(deadLetterId: string, headers: HeaderTable): Record<string, unknown> {
  return { ...only(carriedHeaders(headers), (name) => !name.startsWith('x-safeguard-')), [REPLAY_HEADER]: deadLetterId };
}

const FIRST_WAIT_MS = 200;
const LONGEST_WAIT_MS = 5_000;
const TRIES_WITH_ALL_HEADERS = 3;

/** Moves a message that could not be handled. It always publishes a confirmed copy before acknowledging the original. */
export class Settlement {
  private readonly logger = new Logger('Settlement');

  constructor(
    private readonly publisher: Publisher,
    private readonly clock: Clock,
  ) {}

  /** Returns false if the channel closed before the copy was made. The broker then redelivers the original. */
  retry(session: Session, message: ConsumeMessage, queue: string, error: string): Promise<boolean> {
    return this.move(session, message, queue, {
      ...carriedHeaders(message.properties.headers),
      [ATTEMPT_HEADER]: failuresOf(message.properties.headers) + 1,
      [DEATH.error]: error,
    });
  }

  /** Requeues a message without counting an attempt, because the message did not cause the failure. */
  requeue(session: Session, message: ConsumeMessage, queue: string): Promise<boolean> {
    return this.move(session, message, queue, carriedHeaders(message.properties.headers));
  }

  deadLetter(session: Session, message: ConsumeMessage, from: string, to: string, reason: DeathReason, error: string): Promise<boolean> {
    return this.move(session, message, to, {
      ...only(bounded(message.properties.headers ?? {}), (name) => name !== 'CC' && name !== 'BCC'),
      [DEATH.id]: newId(),
      [DEATH.reason]: reason,
      [DEATH.error]: error,
      [DEATH.attempts]: failuresOf(message.properties.headers) + (UNATTEMPTED.some((unseen) => unseen === reason) ? 0 : 1),
      [DEATH.queue]: from,
      [DEATH.at]: this.clock.now().toISOString(),
    });
  }

  private async move(session: Session, message: ConsumeMessage, queue: string, headers: Record<string, unknown>): Promise<boolean> {
    const { messageId, type } = message.properties as { messageId?: unknown; type?: unknown };
    const copy = {
      exchange: '',
      routingKey: queue,
      content: message.content,
      messageId: typeof messageId === 'string' ? messageId : newId(),
      type: typeof type === 'string' ? type : '',
      headers,
      mandatory: true,
    };
    let wait = FIRST_WAIT_MS;
    for (let lost = 0; session.isAlive; wait = Math.min(LONGEST_WAIT_MS, wait * 2)) {
      // Drops all but our own headers after repeated losses. A header that was received but cannot be sent would block the message for
      // ever.
      const sendable = lost < TRIES_WITH_ALL_HEADERS ? copy : { ...copy, headers: only(headers, (name) => OWN_HEADERS.test(name)) };
      const [outcome] = await this.publisher.publish([sendable]);
      if (outcome === 'confirmed') {
        session.done([message]);
        return true;
      }
      if (outcome === 'lost') lost += 1;
      this.logger.warn({ queue, outcome }, 'a message could not be moved yet');
      await pause(wait);
    }
    return false;
  }
}
