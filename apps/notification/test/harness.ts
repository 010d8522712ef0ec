import { AttentionCleared, AttentionRaised, messageOf } from '@safeguard/contracts';
import type { MessageClass } from '@safeguard/contracts';
import { sqlStateOf } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { emptyTables, MailHost, testAuditKeyFile } from '@safeguard/testing';
import { ServiceHarness } from '../../../libs/messaging/test/service-harness.js';
import type { TestEnvironment } from '../../../libs/messaging/test/service-harness.js';
import { SCHEMA } from '../src/database/index.js';
import { NotificationConfig } from '../src/notification.config.js';
import { notificationOptions } from '../src/notification.service-options.js';
import { Sender } from '../src/delivery/sender.service.js';
import { UpgradesWorker } from '../src/upgrades/upgrades.worker.js';
import { DueWorker } from '../src/maintenance/timer/due.worker.js';

const TABLES_TO_RESET = [
  ...['alert', 'invited_now', 'storm', 'attention_cleared', 'subscription', 'recipient', 'delivery'],
  ...['receiver', 'webhook', 'duty_contact', 'organisation_calendar', 'calendar_feed', 'partner_out', 'booked_departure'],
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

/** Runs the service on its own test infrastructure, with a mail host. */
export class NotificationHarness extends ServiceHarness {
  private constructor(
    ground: TestEnvironment,
    readonly mail: MailHost,
  ) {
    super(ground);
  }

  static async start(more: Partial<NotificationConfig> = {}): Promise<NotificationHarness> {
    const mail = await MailHost.start();
    const ground = await ServiceHarness.createEnvironment('notification', SCHEMA, NOW, ({ database, vhost, issuer }) =>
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

  /** Sends messages in no guaranteed order, and waits until they are handled. */
  async send(...messages: readonly object[]): Promise<void> {
    for (const message of messages) await this.probe.sendEvent(message);
    await this.settled();
  }

  /** Sends each message after the previous one has been handled. */
  async sendInOrder(...messages: readonly object[]): Promise<void> {
    for (const message of messages) await this.send(message);
  }

  /** Runs all due work and sends all due deliveries that their receivers accept. */
  async due(): Promise<void> {
    await this.app.get(UpgradesWorker).runDue();
    await this.app.get(DueWorker).runDue();
    await this.idle();
  }

  protected override idle(): Promise<void> {
    return this.app.get(Sender).idle();
  }

  /** Resets the service. Handles the previous test's messages first, so that they raise no alert in the next test. */
  async reset(): Promise<void> {
    await this.settled();
    this.clock.set(NOW);
    this.mail.refusing = null;
    this.mail.toEveryAddress = null;
    this.mail.mails.length = 0;
    await this.empty();
  }

  /** Empties the tables. Retries on deadlock, because a sender that is still running may lock the same tables in another order. */
  private async empty(attempts = 5): Promise<void> {
    const emptied = emptyTables(this.db, TABLES_TO_RESET).then(() =>
      this.db.query('UPDATE subscription_version SET version = version + 1'),
    );
    await emptied.catch(async (error: unknown) => {
      if (attempts === 0 || sqlStateOf(error) !== '40P01') throw error;
      await this.empty(attempts - 1);
    });
  }
}

/** A mail's subject up to its code, without the words that follow. */
export const subjectCode = (mail: { readonly subject?: string | undefined } | undefined): string | undefined =>
  mail?.subject?.split(' – ')[0];
