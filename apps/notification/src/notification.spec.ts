import { assertEveryHandlerIsDeclared } from '@safeguard/identity';
import { NotificationConfig } from './notification.config.js';
import { NotificationModule } from './notification.module.js';

test('every handler declares who may call it', async () => {
  const config = Object.assign(new NotificationConfig(), {
    DATABASE_URL: 'postgres://nobody@127.0.0.1:1/x',
    AMQP_URL: 'amqp://127.0.0.1:1',
    OIDC_ISSUERS: JSON.stringify([{ issuer: 'http://127.0.0.1:1', audience: 'safeguard' }]),
    NOTIFICATION_KEYS: 'k'.repeat(40),
    NOTIFICATION_SMTP_URL: 'smtp://127.0.0.1:1',
    NOTIFICATION_MAIL_FROM: 'safeguard@example.org',
  });
  await assertEveryHandlerIsDeclared(NotificationModule.forRoot(config));
});
