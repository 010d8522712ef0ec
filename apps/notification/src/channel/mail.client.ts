import { Injectable } from '@nestjs/common';
import type { OnApplicationShutdown } from '@nestjs/common';
import { smtpHost } from '@safeguard/platform';
import { createTransport } from 'nodemailer';
import type { Transporter } from 'nodemailer';
import { NotificationConfig } from '../notification.config.js';
import { SecretBox } from '../secret/secret-box.service.js';
import { mailText } from '../text/mail-text.js';
import type { Outgoing } from './outgoing.js';
import { smtpFailure } from './smtp-failure.js';

const TIMEOUT_MS = 15_000;
/** A host that scans a mail before it answers has it already: hanging up makes a copy. The ten minutes of RFC 5321 no alert can wait. */
const ANSWER_MS = 120_000;

interface Mail {
  /** Stable over attempts. */
  readonly id: string;
  readonly address: string;
  readonly language: string;
  readonly subject: string;
  readonly text: string;
  readonly html: string;
}

/** The SMTP server, over a small pool of connections with deadlines. */
@Injectable()
export class MailClient implements OnApplicationShutdown {
  /** For a mail as a whole, with its wait for a connection: every byte of an answer that trickles begins the other deadlines anew. */
  readonly patienceMs: number = 15 * 60_000;
  private readonly transport: Transporter;
  private readonly application: string;

  constructor(
    private readonly config: NotificationConfig,
    private readonly secrets: SecretBox,
  ) {
    this.application = config.NOTIFICATION_PUBLIC_URL.replace(/\/$/, '');
    this.transport = createTransport({
      ...smtpHost(config.NOTIFICATION_SMTP_URL),
      pool: true,
      maxConnections: 3,
      connectionTimeout: TIMEOUT_MS,
      greetingTimeout: TIMEOUT_MS,
      socketTimeout: ANSWER_MS,
      idleTimeout: TIMEOUT_MS,
      disableFileAccess: true,
      disableUrlAccess: true,
    } as never);
  }

  async send({ deliveryId, address, subscriptionId, reading, content }: Outgoing): Promise<void> {
    const unsubscribe =
      subscriptionId === null ? null : `${this.application}/api/unsubscribe/${this.secrets.token('unsubscribe', subscriptionId)}`;
    const said = mailText(content, reading, { application: this.application, unsubscribe });
    await this.pass({ id: deliveryId, address, language: reading.language, ...said }, oneClick(unsubscribe));
  }

  /** A mail that another service wrote; `{application}` in it becomes the public address. */
  async carry(mail: Mail): Promise<void> {
    const placed = (text: string): string => text.replaceAll('{application}', this.application);
    await this.pass({ ...mail, text: placed(mail.text), html: placed(mail.html) }, {});
  }

  private async pass({ id, address, language, subject, text, html }: Mail, headers: Record<string, string>): Promise<void> {
    const from = this.config.NOTIFICATION_MAIL_FROM;
    try {
      await this.transport.sendMail({
        from,
        to: { name: '', address },
        subject,
        text,
        html,
        messageId: `<${id}@${from.split('@').at(-1)?.replace('>', '') ?? 'localhost'}>`,
        headers: { 'Auto-Submitted': 'auto-generated', 'Content-Language': language, ...headers },
        signal: AbortSignal.timeout(this.patienceMs),
      });
    } catch (error) {
      throw smtpFailure(error);
    }
  }

  /** What is on its way fails, and so does all that follows. */
  hangUp(): void {
    this.transport.close({ force: true });
  }

  onApplicationShutdown(): void {
    this.transport.close();
  }
}

/** RFC 2369 and, so that a mail program's own button works without a page, RFC 8058. */
function oneClick(link: string | null): Record<string, string> {
  return link === null ? {} : { 'List-Unsubscribe': `<${link}>`, 'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click' };
}
