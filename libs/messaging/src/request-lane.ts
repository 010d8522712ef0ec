import { Logger } from '@nestjs/common';
import type { Channel, ConfirmChannel, ConsumeMessage } from 'amqplib';
import { readEnvelope } from './envelope.js';
import type { Envelope } from './envelope.js';
import { failureText } from './failure.js';
import { readMessage } from './read-message.js';
import { ANSWERS_EXCHANGE, DIRECT_EXCHANGE, questionClass, requestsQueue } from './topology.js';
import { within } from './within.js';

/** The header of a refusal, which holds its reason. */
export const REFUSED_HEADER = 'x-safeguard-refused';

export type Answer = (envelope: Envelope, question: object) => Promise<unknown>;

const PREFETCH = 16;

/** Validates, answers and acknowledges the questions of other services. A failed question gets a refusal and is never retried. */
export class RequestLane {
  private readonly logger = new Logger('RequestLane');
  private readonly queue: string;
  private readonly open = new Set<Promise<void>>();

  constructor(
    service: string,
    private readonly answer: Answer,
  ) {
    this.queue = requestsQueue(service);
  }

  async consume(channel: ConfirmChannel): Promise<string> {
    await channel.prefetch(PREFETCH);
    const { consumerTag } = await channel.consume(
      this.queue,
      (message) => {
        if (message !== null) this.arrived(channel, message);
      },
      { noAck: false },
    );
    return consumerTag;
  }

  async drain(graceMs: number): Promise<void> {
    await within(graceMs, Promise.all(this.open));
  }

  private arrived(channel: Channel, message: ConsumeMessage): void {
    const work = this.respond(channel, message)
      .catch((error: unknown) => {
        this.logger.error({ queue: this.queue, err: error }, 'a question was not answered');
      })
      .then(() => {
        try {
          channel.ack(message);
        } catch {
          // The channel has closed, so no caller waits for this answer any more.
        }
      })
      .finally(() => this.open.delete(work));
    this.open.add(work);
  }

  /** Answers on the channel that delivered the question. Just after a start or a reconnection, no other channel may be open yet. */
  private async respond(channel: Channel, message: ConsumeMessage): Promise<void> {
    const { replyTo, correlationId } = message.properties as { replyTo?: unknown; correlationId?: unknown };
    if (typeof replyTo !== 'string' || typeof correlationId !== 'string') return; // There is no reply address.
    const result = await this.resultOf(message);
    const content = Buffer.from(JSON.stringify('answer' in result ? (result.answer ?? null) : {}), 'utf8');
    const headers = 'answer' in result ? {} : { [REFUSED_HEADER]: result.refused };
    channel.publish(ANSWERS_EXCHANGE, replyTo, content, { correlationId, contentType: 'application/json', persistent: false, headers });
  }

  private async resultOf(message: ConsumeMessage): Promise<{ answer: unknown } | { refused: string }> {
    const envelope = readEnvelope(message);
    if (typeof envelope === 'string') return { refused: envelope };
    const { exchange, routingKey } = message.fields;
    if (exchange === DIRECT_EXCHANGE && routingKey !== envelope.type) return { refused: 'the routing key is not the type' };
    const questions = questionClass(envelope.type);
    if (questions?.version !== envelope.version) return { refused: 'this question is not understood here' };
    const result = readMessage(questions, message.content);
    if ('unreadable' in result) return { refused: result.unreadable };
    if ('invalid' in result) return { refused: result.invalid };
    try {
      return { answer: await this.answer(envelope, result.data) };
    } catch (error) {
      this.logger.warn({ queue: this.queue, type: envelope.type, err: error }, 'a question could not be answered');
      return { refused: failureText(error) };
    }
  }
}
