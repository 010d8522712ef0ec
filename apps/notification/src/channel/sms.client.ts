import { Injectable } from '@nestjs/common';
import type { OnApplicationShutdown } from '@nestjs/common';
import { NotificationConfig } from '../notification.config.js';
import { smsText } from '../text/sms-text.js';
import { boundedPost } from './bounded-post.client.js';
import type { Outgoing } from './outgoing.js';
import { unrestrictedAgent } from './public-addresses.client.js';
import { SendFailure } from './send-failure.js';

const SINGLE_MESSAGE_FAILURES = ['HTTP 400', 'HTTP 422'];
/**
 * Failures that may concern either one number or the account. 429 is omitted, because sending to other numbers would keep the rate limit
 * exhausted.
 */
const NUMBER_OR_ACCOUNT_FAILURES = ['HTTP 403', 'HTTP 404'];
const UNANSWERED = /^(?:TimeoutError|UND_ERR_HEADERS_TIMEOUT|UND_ERR_SOCKET|HTTP 504|HTTP 2)/;

/** Fills values into the strings of an already parsed template, so that a value cannot close a string or add a field. */
function fillTemplate(template: unknown, values: Readonly<Record<string, string>>): unknown {
  if (typeof template === 'string') return template.replace(/\{(to|text|id)\}/g, (_, name: string) => values[name] ?? '');
  if (Array.isArray(template)) return template.map((each) => fillTemplate(each, values));
  if (typeof template !== 'object' || template === null) return template;
  return Object.fromEntries(Object.entries(template).map(([key, value]) => [key, fillTemplate(value, values)]));
}

/** Sends text messages through any provider that accepts JSON over HTTP. The operator configures the body template. */
@Injectable()
export class SmsClient implements OnApplicationShutdown {
  private readonly dispatcher = unrestrictedAgent();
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
    const body = JSON.stringify(fillTemplate(this.template, { to: address, text, id: deliveryId }));
    try {
      await boundedPost({ url, headers: { ...this.headers, 'content-type': 'application/json' }, body, dispatcher: this.dispatcher });
    } catch (error) {
      // All numbers share one provider, so one refused number must not delay the officer on duty.
      if (error instanceof SendFailure && SINGLE_MESSAGE_FAILURES.includes(error.failure))
        throw new SendFailure(error.failure, { of: 'address' });
      if (error instanceof SendFailure && NUMBER_OR_ACCOUNT_FAILURES.includes(error.failure))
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
