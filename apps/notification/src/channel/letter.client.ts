import { Injectable } from '@nestjs/common';
import { EvidenceLetterQuestion, LetterQuestion, LetterText, messageOf } from '@safeguard/contracts';
import { NoAnswer, RabbitMqClient } from '@safeguard/messaging';
import { MailClient } from './mail.client.js';
import { isEvidenceLetter } from './outgoing.js';
import type { Outgoing } from './outgoing.js';
import { SendFailure } from './send-failure.js';

const TIMEOUT_MS = 10_000;

/** Sends letters that another service writes. Fetches the text at sending time and passes it to the mail server without storing it. */
@Injectable()
export class LetterClient {
  constructor(
    private readonly client: RabbitMqClient,
    private readonly mail: MailClient,
  ) {}

  async send({ deliveryId, content }: Outgoing): Promise<void> {
    const { wanted, address, language, subject, text, html, caseRef, authority } = await this.ask(
      messageOf(isEvidenceLetter(content) ? EvidenceLetterQuestion : LetterQuestion, { letterId: deliveryId }),
    );
    if (!wanted || address === undefined || language === undefined) return;
    try {
      await this.mail.sendLetter({ id: deliveryId, address, language, subject: subject ?? '', text: text ?? '', html: html ?? '' });
    } catch (error) {
      if (!(error instanceof SendFailure) || caseRef === undefined || authority === undefined) throw error;
      throw new SendFailure(error.failure, error.meaning, { caseRef, authority });
    }
  }

  private async ask(question: LetterQuestion): Promise<LetterText> {
    try {
      return await this.client.ask(question, LetterText, { timeoutMs: TIMEOUT_MS });
    } catch (error) {
      // Treats this as a host failure, so that the unavailable service's other letters wait too.
      if (error instanceof NoAnswer) throw new SendFailure('no-text', { of: 'host' });
      throw error;
    }
  }
}
