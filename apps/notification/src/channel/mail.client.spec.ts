import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { NotificationConfig } from '../notification.config.js';
import type { SecretBox } from '../secret/secret-box.service.js';
import { MailClient } from './mail.client.js';

test('a host that trickles its answer without end is hung up on', async () => {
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
  // Not "may have arrived", which is tried ever more seldom: so ends also what only waited for a connection.
  await expect(client.carry(mail)).rejects.toHaveProperty('meaning', { of: 'host' });
  await once(host.close(), 'close'); // which waits for its connections
}, 20_000);
