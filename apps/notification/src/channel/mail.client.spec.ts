import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { mailAddressOf } from '@safeguard/contracts';
import { ConfigError, loadConfig, problemValidationPipe } from '@safeguard/platform';
import { MailHost } from '@safeguard/testing';
import { DutyContactDto } from '../organisation/organisation.dto.js';
import { NotificationConfig } from '../notification.config.js';
import type { SecretBox } from './secret-box.service.js';
import { MailClient } from './mail.client.js';
import type { SendFailure } from './send-failure.js';

test('disconnects from a host that trickles its response without end', async () => {
  const host = createServer((socket) => {
    socket.on('error', () => undefined).write('220 here\r\n');
    socket.once('data', () => {
      const trickling = setInterval(() => socket.write('250-more\r\n'), 10);
      socket.on('close', () => {
        clearInterval(trickling);
      });
    });
  });
  await once(host.listen(0, '127.0.0.1'), 'listening');
  const config = Object.assign(new NotificationConfig(), {
    NOTIFICATION_SMTP_URL: `smtp://127.0.0.1:${String((host.address() as AddressInfo).port)}`,
    NOTIFICATION_MAIL_FROM: 'alerts@safeguard.invalid',
  });
  const client = Object.assign(new MailClient(config, {} as SecretBox), { patienceMs: 300 });
  const mail = { id: '1', address: 'reader@example.org', language: 'en', subject: 'A', text: 'B', html: 'B' };
  // The failure is not marked as possibly delivered, which would back off further. A mail that only waited for a connection fails with the
  // same error.
  await expect(client.sendLetter(mail)).rejects.toHaveProperty('meaning', { of: 'host' });
  await once(host.close(), 'close'); // waits until its connections have closed
});

describe('addresses', () => {
  const PASTED = ['\u200b', '\u00ad', '\u200e', '\u2060', '\ufeff'].flatMap((mark) => [
    `de${mark}sk@example.org`,
    `desk@exam${mark}ple.org${mark} `,
  ]);
  const UNUSABLE = ['de\u00a0sk@example.org', 'desk@exam\u3000ple.org', 'de\u2028sk@example.org', 'desk@a\uff0cb.org', 'desk@a\u2100b.org'];
  let host: MailHost;
  beforeAll(async () => {
    host = await MailHost.start();
  });
  afterAll(() => host.stop());

  const configWith = (sender: string) =>
    loadConfig(NotificationConfig, {
      DATABASE_URL: 'postgres://localhost/none',
      AMQP_URL: 'amqp://localhost',
      OIDC_ISSUERS: '[]',
      AUDIT_KEY_FILE: 'none',
      NOTIFICATION_KEYS: 'k'.repeat(24),
      NOTIFICATION_SMTP_URL: host.url,
      NOTIFICATION_MAIL_FROM: sender,
    });
  async function outcomeOf(address: string, sender = 'alerts@safeguard.invalid'): Promise<unknown> {
    const client = new MailClient(configWith(sender), {} as SecretBox);
    return client
      .sendLetter({ id: '1', address, language: 'en', subject: 'A', text: 'B', html: 'B' })
      .then(
        () => 'sent',
        (error: unknown) => (error as SendFailure).meaning.of,
      )
      .finally(() => client.disconnect());
  }

  test('a pasted address is cleaned on entry, and mailed even if it was stored uncleaned', async () => {
    for (const address of PASTED) {
      const entered = await problemValidationPipe().transform({ channel: 'email', address }, { type: 'body', metatype: DutyContactDto });
      expect(entered).toMatchObject({ address: 'desk@example.org' });
    }
    expect(await outcomeOf(PASTED[0]!)).toBe('sent');
  });

  test.each(UNUSABLE)('%j is refused on entry, and never counts as a failure of the host', async (address) => {
    expect(mailAddressOf(address)).toBeUndefined();
    expect(await outcomeOf(address)).not.toBe('host');
  });

  test.each(['a@localhost', 'Return Safeguard <a@example.org>', '"Office: returns" <a@example.org>', 'Behörde, Nord <a@example.org>'])(
    'the sender %j starts and sends',
    async (sender) => {
      expect(await outcomeOf('desk@example.org', sender)).toBe('sent');
    },
  );

  test.each(['Return Safeguard', 'a\u200b@example.org', 'Name <a@example.org', 'a@example.org, b@example.org', 'Name <a b@example.org>'])(
    'the sender %j is refused at start',
    (sender) => {
      expect(() => configWith(sender)).toThrow(new ConfigError(['NOTIFICATION_MAIL_FROM breaks isMailSender']));
    },
  );
});
