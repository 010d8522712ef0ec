import { Injectable } from '@nestjs/common';
import type { OnApplicationShutdown } from '@nestjs/common';
import { NotificationConfig } from '../notification.config.js';
import { smsText } from '../text/sms-text.js';
import { boundedPost } from './bounded-post.client.js';
import type { Outgoing } from './outgoing.js';
import { anyAgent } from './public-addresses.client.js';
import { SendFailure } from './send-failure.js';

const OF_ONE_MESSAGE = ['HTTP 400', 'HTTP 422'];
/** Not 429: to go on with the others would keep the limit used up. */
const OF_NUMBER_OR_ACCOUNT = ['HTTP 403', 'HTTP 404'];
const UNANSWERED = /^(?:TimeoutError|UND_ERR_HEADERS_TIMEOUT|UND_ERR_SOCKET|HTTP 504|HTTP 2)/;

/** Puts values into the texts of a template after it was read: a value can end no text and begin no field. */
function filled(template: unknown, values: Readonly<Record<string, string>>): unknown {
  if (typeof template === 'string') return template.replace(/\{(to|text|id)\}/g, (_, name: string) => values[name] ?? '');
  if (Array.isArray(template)) return template.map((each) => filled(each, values));
  if (typeof template !== 'object' || template === null) return template;
  return Object.fromEntries(Object.entries(template).map(([key, value]) => [key, filled(value, values)]));
}

/** Any provider of text messages that takes JSON over HTTP; the operator writes the template. */
@Injectable()
export class SmsClient implements OnApplicationShutdown {
  private readonly dispatcher = anyAgent();
  private readonly template: unknown;
  private readonly headers: Readonly<Record<string, string>>;

  constructor(private readonly config: NotificationConfig) {
    this.template = JSON.parse(config.NOTIFICATION_SMS_BODY);
    this.headers = JSON.parse(config.NOTIFICATION_SMS_HEADERS) as Record<string, string>;
  }

  async send({ deliveryId, address, reading, content }: Outgoing): Promise<void> {
    const url = this.config.NOTIFICATION_SMS_URL;
    if (url === undefined) throw new SendFailure('no-provider', { of: 'host' });
    const text = smsText(content, reading, this.config.NOTIFICATION_PUBLIC_URL.replace(/\/$/, ''));
    const body = JSON.stringify(filled(this.template, { to: address, text, id: deliveryId }));
    try {
      await boundedPost({ url, headers: { ...this.headers, 'content-type': 'application/json' }, body, dispatcher: this.dispatcher });
    } catch (error) {
      // All numbers share one provider: a number that it refuses must not make the officer on duty wait.
      if (error instanceof SendFailure && OF_ONE_MESSAGE.includes(error.failure)) throw new SendFailure(error.failure, { of: 'address' });
      if (error instanceof SendFailure && OF_NUMBER_OR_ACCOUNT.includes(error.failure))
        throw new SendFailure(error.failure, { of: 'host', mayTakeOthers: true });
      if (error instanceof SendFailure && UNANSWERED.test(error.failure))
        throw new SendFailure(error.failure, { of: 'host', isUnanswered: true });
      throw error;
    }
  }

  async onApplicationShutdown(): Promise<void> {
    await this.dispatcher.destroy();
  }
}
