import { Injectable } from '@nestjs/common';
import type { MessageClass } from '@safeguard/contracts';
import { Clock, newId } from '@safeguard/platform';
import type { Channel, ConfirmChannel, ConsumeMessage } from 'amqplib';
import { traceFor } from './cause.js';
import { BrokerConnection } from './connection.js';
import { envelopeHeaders } from './envelope.js';
import { NoAnswer } from './failure.js';
import { KeptChannel } from './kept-channel.js';
import { MessagingMetrics } from './messaging.metrics.js';
import { Messaging } from './messaging.options.js';
import { readMessage, writeMessage } from './read-message.js';
import { REFUSED_HEADER } from './request-lane.js';
import { answererOf, questionClass, requestsQueue } from './topology.js';

interface Pending {
  readonly channel: Channel;
  readonly answered: (message: ConsumeMessage) => void;
  readonly failed: (error: NoAnswer) => void;
}

const REPLY_TO = 'amq.rabbitmq.reply-to';

/** Asks another service and waits no longer than told. Whoever asks decides what "no answer" means; here it never means yes. */
@Injectable()
export class RabbitMqClient {
  private readonly channel: KeptChannel;
  private readonly pending = new Map<string, Pending>();

  constructor(
    private readonly messaging: Messaging,
    private readonly connection: BrokerConnection,
    private readonly clock: Clock,
    private readonly metrics: MessagingMetrics,
  ) {
    this.channel = new KeptChannel(connection, {
      name: 'ask',
      prepare: (channel) => this.listen(channel),
      lost: (channel) => {
        this.failAllOf(channel);
      },
    });
  }

  /** The checked answer, or `NoAnswer` with its reason: timeout, unroutable, disconnected, failed, invalid-answer. */
  async ask<A extends object>(question: object, answerClass: new () => A, options: { readonly timeoutMs: number }): Promise<A> {
    const questions = question.constructor as MessageClass;
    if (questionClass(questions.type) !== questions) throw new Error(`${questions.name} is no question of the contracts`);
    const content = writeMessage(questions, question);
    try {
      const answer = this.read(await this.exchange(questions, question, content, options.timeoutMs), answerClass);
      this.metrics.asked('answered');
      return answer;
    } catch (error) {
      this.metrics.asked(error instanceof NoAnswer ? error.reason : 'failed');
      throw error;
    }
  }

  private async listen(channel: ConfirmChannel): Promise<void> {
    channel.on('return', ({ properties }) => {
      this.pending.get(String(properties.correlationId))?.failed(new NoAnswer('unroutable', 'Nobody takes this question.'));
    });
    // Direct reply-to wants consumer and publisher on the same channel, without acknowledgements.
    await channel.consume(
      REPLY_TO,
      (message) => {
        if (message !== null) this.pending.get(String(message.properties.correlationId))?.answered(message);
      },
      { noAck: true },
    );
  }

  private exchange(questions: MessageClass, question: object, content: Buffer, timeoutMs: number): Promise<ConsumeMessage> {
    const channel = this.channel.current;
    if (channel === undefined) return Promise.reject(new NoAnswer('disconnected', 'There is no connection to the broker.'));
    // It would wait in memory, and be answered long after whoever asked has given up: its expiry begins in the queue.
    if (this.connection.blocked) return Promise.reject(new NoAnswer('disconnected', 'The broker takes no messages now.'));
    const id = newId();
    return new Promise((resolve, reject) => {
      const end = (): void => {
        clearTimeout(deadline);
        this.pending.delete(id);
      };
      const failed = (error: NoAnswer): void => {
        end();
        reject(error);
      };
      const deadline = setTimeout(() => {
        failed(new NoAnswer('timeout', `No answer within ${String(timeoutMs)} ms.`));
      }, timeoutMs);
      const answered = (message: ConsumeMessage): void => {
        end();
        resolve(message);
      };
      this.pending.set(id, { channel, answered, failed });
      try {
        channel.publish(
          '',
          requestsQueue(answererOf(questions.type) ?? ''),
          content,
          this.propertiesOf(questions, question, id, timeoutMs),
        );
      } catch {
        failed(new NoAnswer('disconnected', 'The channel to the broker is closing.'));
      }
    });
  }

  private propertiesOf(messageClass: MessageClass, message: object, id: string, timeoutMs: number): object {
    const trace = traceFor(messageClass.subjectOf(message));
    return {
      mandatory: true,
      persistent: false, // a question does not outlive the one who asks
      expiration: String(timeoutMs),
      replyTo: REPLY_TO,
      correlationId: id,
      messageId: id,
      type: messageClass.type,
      contentType: 'application/json',
      headers: envelopeHeaders({ id, messageClass, message, service: this.messaging.service, at: this.clock.now(), trace }),
    };
  }

  private read<A extends object>(message: ConsumeMessage, answerClass: new () => A): A {
    const refused: unknown = message.properties.headers?.[REFUSED_HEADER];
    if (typeof refused === 'string') throw new NoAnswer('failed', `The question was refused: ${refused}`);
    const result = readMessage(answerClass, message.content);
    if ('data' in result) return result.data;
    throw new NoAnswer('invalid-answer', 'unreadable' in result ? result.unreadable : result.invalid);
  }

  /** What was asked on a channel is answered on it or never. */
  private failAllOf(channel: Channel): void {
    for (const pending of [...this.pending.values()]) {
      if (pending.channel === channel) pending.failed(new NoAnswer('disconnected', 'The connection to the broker was lost.'));
    }
  }
}
