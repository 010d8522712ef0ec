import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { NotificationConfig } from '../notification.config.js';
import type { SecretBox } from './secret-box.service.js';
import { MailClient } from './mail.client.js';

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
}, 20_000);
