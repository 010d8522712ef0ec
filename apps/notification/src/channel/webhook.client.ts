import { Injectable } from '@nestjs/common';
import type { OnApplicationShutdown } from '@nestjs/common';
import { Clock } from '@safeguard/platform';
import { Webhook } from 'standardwebhooks';
import { isIP } from 'node:net';
import { NotificationConfig } from '../notification.config.js';
import type { Notice } from '../text/notice.js';
import { WebhookAddresses } from './webhook/webhook-addresses.service.js';
import { WebhookSecrets } from './webhook/webhook-secrets.service.js';
import { boundedPost } from './bounded-post.client.js';
import type { Outgoing } from './outgoing.js';
import { unrestrictedAgent, isPublicAddress, publicAgent } from './public-addresses.client.js';
import { SendFailure } from './send-failure.js';

/** Builds the payload, which holds only a type and references. The receiver fetches the details that it may see. */
function payloadOf(notice: Notice, at: Date): object {
  const { kind, code, severity, alertId, caseRef, country, state, dueAt, count, occurredAt, version } = notice;
  const type = kind === 'event' ? code : kind === 'test' ? 'webhook.test' : `alert.${kind}`;
  // Deliveries written by an older version lack the last two fields. They are sent without them, so that one id always has the same bytes.
  const data = { code, severity, alertId, caseRef, country, state, dueAt, count, occurredAt, version };
  return { type, timestamp: at.toISOString(), data };
}

/** Sends events to external systems as Standard Webhooks prescribes: signed, and with an id that stays the same across attempts. */
@Injectable()
export class WebhookClient implements OnApplicationShutdown {
  private readonly publicDispatcher = publicAgent();
  private readonly privateDispatcher = unrestrictedAgent();
  private readonly privateHosts: ReadonlySet<string>;

  constructor(
    private readonly addresses: WebhookAddresses,
    private readonly secrets: WebhookSecrets,
    private readonly clock: Clock,
    config: NotificationConfig,
  ) {
    this.privateHosts = new Set((config.NOTIFICATION_WEBHOOK_PRIVATE_HOSTS ?? '').split(',').filter((host) => host !== ''));
  }

  /** Returns why a URL is refused, or null if it may be used. Host names are resolved and checked on every connection. */
  refusalReason(address: string): string | null {
    if (!URL.canParse(address)) return 'must be an absolute URL';
    const url = new URL(address);
    if (url.username !== '' || url.password !== '') return 'must not hold credentials';
    if (this.isAllowedPrivateHost(url)) return url.protocol === 'https:' || url.protocol === 'http:' ? null : 'must be an https URL';
    if (url.protocol !== 'https:') return 'must be an https URL';
    const host = url.hostname.replace(/^\[|[\].]$/g, '');
    const isLocalName = isIP(host) === 0 && (!host.includes('.') || /\.(?:localhost|local|internal|home\.arpa)$/.test(host));
    return isLocalName || (isIP(host) !== 0 && !isPublicAddress(host)) ? 'must be on the public Internet' : null;
  }

  async send({ deliveryId, webhookId, content, createdAt }: Outgoing): Promise<void> {
    if (content.kind === 'digest' || webhookId === null) throw new SendFailure('not-sent', { of: 'address' });
    const address = await this.addresses.urlOf(webhookId);
    if (address === undefined) throw new SendFailure('not-sent', { of: 'address' });
    if (this.refusalReason(address) !== null) throw new SendFailure('not-public', { of: 'host' });
    const body = JSON.stringify(payloadOf(content, createdAt));
    const at = this.clock.now();
    const keys = await this.secrets.usable(webhookId, at);
    // The webhook was deleted with its secrets, but its address is still cached.
    if (keys.length === 0) throw new SendFailure('not-sent', { of: 'address' });
    const headers = {
      'content-type': 'application/json',
      'user-agent': 'return-safeguard',
      'webhook-id': deliveryId,
      'webhook-timestamp': String(Math.floor(at.getTime() / 1_000)),
      'webhook-signature': keys.map((key) => new Webhook(key).sign(deliveryId, at, body)).join(' '),
    };
    const dispatcher = this.isAllowedPrivateHost(new URL(address)) ? this.privateDispatcher : this.publicDispatcher;
    await boundedPost({ url: address, headers, body, dispatcher, clock: this.clock });
  }

  private isAllowedPrivateHost({ host, hostname }: URL): boolean {
    return this.privateHosts.has(host) || this.privateHosts.has(hostname);
  }

  async onApplicationShutdown(): Promise<void> {
    await Promise.all([this.publicDispatcher.destroy(), this.privateDispatcher.destroy()]);
  }
}
