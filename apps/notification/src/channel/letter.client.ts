import { Injectable } from '@nestjs/common';
import { EvidenceLetterQuestion, LetterQuestion, LetterText, messageOf } from '@safeguard/contracts';
import { NoAnswer, RabbitMqClient } from '@safeguard/messaging';
import { MailClient } from './mail.client.js';
import { isOfIntake } from './outgoing.js';
import type { Outgoing } from './outgoing.js';
import { SendFailure } from './send-failure.js';

const TIMEOUT_MS = 10_000;

/** Letters that another service writes: asks for the text at the moment of sending and hands it to the mail server. Keeps nothing. */
@Injectable()
export class LetterClient {
  constructor(
    private readonly client: RabbitMqClient,
    private readonly mail: MailClient,
  ) {}

  async send({ deliveryId, content }: Outgoing): Promise<void> {
    const { wanted, address, language, subject, text, html, caseRef, authority } = await this.ask(
      messageOf(isOfIntake(content) ? EvidenceLetterQuestion : LetterQuestion, { letterId: deliveryId }),
    );
    if (!wanted || address === undefined || language === undefined) return;
    try {
      await this.mail.carry({ id: deliveryId, address, language, subject: subject ?? '', text: text ?? '', html: html ?? '' });
    } catch (error) {
      if (!(error instanceof SendFailure) || caseRef === undefined || authority === undefined) throw error;
      throw new SendFailure(error.failure, error.meaning, { caseRef, authority });
    }
  }

  private async ask(question: LetterQuestion): Promise<LetterText> {
    try {
      return await this.client.ask(question, LetterText, { timeoutMs: TIMEOUT_MS });
    } catch (error) {
      // Whoever wrote it is away: its other letters can wait as well.
      if (error instanceof NoAnswer) throw new SendFailure('no-text', { of: 'host' });
      throw error;
    }
  }
}
