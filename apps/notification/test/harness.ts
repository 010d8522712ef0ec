import { AttentionCleared, AttentionRaised, messageOf } from '@safeguard/contracts';
import type { MessageClass } from '@safeguard/contracts';
import { sqlStateOf } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { emptyTables, MailHost, testAuditKeyFile } from '@safeguard/testing';
import { ServiceHarness } from '../../../libs/messaging/test/service-harness.js';
import type { Ground } from '../../../libs/messaging/test/service-harness.js';
import { SCHEMA } from '../src/database/index.js';
import { NotificationConfig } from '../src/notification.config.js';
import { notificationOptions } from '../src/notification.service-options.js';
import { Sender } from '../src/delivery/sender.service.js';
import { DueWorker } from '../src/timer/due.worker.js';

const OF_ONE_TEST = [
  ...['alert', 'invited_now', 'storm', 'attention_cleared', 'subscription', 'recipient', 'delivery'],
  ...['receiver', 'webhook', 'duty_contact', 'organisation_calendar', 'calendar_feed', 'partner_out'],
];

export const NOW = '2027-03-01T09:00:00.000Z'; // a Monday

export function attention(overrides: Partial<AttentionRaised> = {}): AttentionRaised {
  const caseRef = overrides.caseRef ?? newId();
  return messageOf(AttentionRaised, {
    code: 'AL-02',
    severity: 'high',
    dedupeKey: `AL-02:${caseRef}`,
    caseRef,
    country: 'MD',
    dueAt: null,
    audience: [{ role: 'officer', organisation: 'authority-north' }, { role: 'monitor' }],
    reasons: ['SG-01'],
    at: NOW,
    ...overrides,
  });
}

export const cleared = (dedupeKey: string, at = '2027-03-01T10:00:00.000Z'): AttentionCleared =>
  messageOf(AttentionCleared, { dedupeKey, at });

/** The service on ground of its own, with a mail host. */
export class NotificationHarness extends ServiceHarness {
  private constructor(
    ground: Ground,
    readonly mail: MailHost,
  ) {
    super(ground);
  }

  static async start(more: Partial<NotificationConfig> = {}): Promise<NotificationHarness> {
    const mail = await MailHost.start();
    const ground = await ServiceHarness.groundOf('notification', SCHEMA, NOW, ({ database, vhost, issuer }) =>
      notificationOptions(
        Object.assign(new NotificationConfig(), {
          DATABASE_URL: database.url('notification_app'),
          AUDIT_KEY_FILE: testAuditKeyFile(),
          AMQP_URL: vhost.url,
          OIDC_ISSUERS: JSON.stringify(issuer.issuers),
          NOTIFICATION_SMTP_URL: mail.url,
          NOTIFICATION_KEYS: 'a'.repeat(40),
          NOTIFICATION_WEBHOOK_PRIVATE_HOSTS: '127.0.0.1',
          NOTIFICATION_MAIL_FROM: 'safeguard@example.org',
          NOTIFICATION_PUBLIC_URL: 'https://safeguard.example.org/',
          NOTIFICATION_DUE_POLL_MS: 0,
          ...more,
        }),
      ),
    );
    return new NotificationHarness(ground, mail);
  }

  override async stop(): Promise<void> {
    await super.stop();
    await this.mail.stop();
  }

  watch(...types: readonly MessageClass[]): Promise<void> {
    return this.watchAt('safeguard.live', types);
  }

  /** Sends messages, no order promised among them, and waits until they are handled. */
  async send(...messages: readonly object[]): Promise<void> {
    for (const message of messages) await this.probe.sendEvent(message);
    await this.settled();
  }

  /** One after the other, each handled before the next is sent. */
  async sendInOrder(...messages: readonly object[]): Promise<void> {
    for (const message of messages) await this.send(message);
  }

  /** Everything that is due now is done and told, as far as those who are told take it. */
  async due(): Promise<void> {
    await this.app.get(DueWorker).runDue();
    await this.idle();
  }

  protected override idle(): Promise<void> {
    return this.app.get(Sender).idle();
  }

  /** Messages from the previous test are handled first, so that they raise no alert in the next one. */
  async reset(): Promise<void> {
    await this.settled();
    this.clock.set(NOW);
    this.mail.refusing = null;
    this.mail.toEveryAddress = null;
    this.mail.mails.length = 0;
    await this.empty();
  }

  /** A sender that is still at work may hold what this locks in another order: the database then picks one of the two. */
  private async empty(attempts = 5): Promise<void> {
    const emptied = emptyTables(this.db, OF_ONE_TEST).then(() => this.db.query('UPDATE subscription_version SET version = version + 1'));
    await emptied.catch(async (error: unknown) => {
      if (attempts === 0 || sqlStateOf(error) !== '40P01') throw error;
      await this.empty(attempts - 1);
    });
  }
}

/** A mail's subject up to its code, without the words that follow. */
export const subjectCode = (mail: { readonly subject?: string | undefined } | undefined): string | undefined =>
  mail?.subject?.split(' – ')[0];
