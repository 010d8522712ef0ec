import type { ParsedMail } from 'mailparser';
import type { AddressInfo } from 'node:net';
import type { SMTPServer } from 'smtp-server';
import { until } from './until.js';

const NO_MAILBOX = 550;

/** A private mail server for a test. It can refuse mail, and never relays to `barred.example`. */
export class MailHost {
  readonly mails: ParsedMail[] = [];
  /**
   * The SMTP reply code for rejecting every mail, or null to accept mail. Code 550 (no such mailbox) is sent in reply to the recipient's
   * address.
   */
  refusing: number | null = null;
  /** Answers every address with this reply, such as `550 relay not permitted`. */
  toEveryAddress: string | null = null;
  /** Delays the greeting until this promise settles. */
  hanging: Promise<void> | null = null;
  connections = 0;
  private constructor(
    private readonly server: SMTPServer,
    readonly url: string,
  ) {}

  static async start(): Promise<MailHost> {
    // Loaded on demand, because most tests send no mail.
    const [{ simpleParser }, { SMTPServer: Server }] = await Promise.all([import('mailparser'), import('smtp-server')]);
    const box: { host?: MailHost } = {};
    const server = new Server({
      authOptional: true,
      disabledCommands: ['STARTTLS'],
      onConnect: (_session, callback) => {
        if (box.host !== undefined) box.host.connections += 1;
        void Promise.resolve(box.host?.hanging).then(() => {
          callback();
        });
      },
      onRcptTo: ({ address }, _session, callback) => {
        const reply = address.endsWith('@barred.example') ? '554 5.7.1 Relay access denied' : box.host?.toEveryAddress;
        if (typeof reply === 'string') {
          callback(Object.assign(new Error(reply.slice(4)), { responseCode: Number(reply.slice(0, 3)) }));
          return;
        }
        callback(box.host?.refusing === NO_MAILBOX ? Object.assign(new Error('no such mailbox'), { responseCode: NO_MAILBOX }) : null);
      },
      onData: (stream, _session, callback) => {
        void simpleParser(stream).then((mail) => {
          const refusing = box.host?.refusing ?? null;
          if (refusing !== null) {
            callback(Object.assign(new Error('refused'), { responseCode: refusing }));
            return;
          }
          box.host?.mails.push(mail);
          callback();
        });
      },
    });
    server.on('error', () => undefined);
    await new Promise<void>((resolve) => {
      server.listen(0, '127.0.0.1', resolve);
    });
    box.host = new MailHost(server, `smtp://127.0.0.1:${String((server.server.address() as AddressInfo).port)}`);
    return box.host;
  }

  /** Waits for a mail to this address and returns the text of the newest. */
  textTo(address: string): Promise<string> {
    return until(
      () => this.mails.findLast(({ to }) => [to].flat().some((each) => each?.text === address))?.text,
      20_000,
      `a mail to ${address}`,
    );
  }

  stop(): Promise<void> {
    return new Promise((resolve) => {
      this.server.close(resolve);
    });
  }
}
