import { RabbitMqServer } from '@safeguard/messaging';
import type { ServiceOptions } from '@safeguard/platform';
import type { NotificationConfig } from './notification.config.js';
import { NotificationModule } from './notification.module.js';

/** Content types of a one-click unsubscribe request. RFC 8058 allows both. The body only says that the button was pressed. */
const FORMS = ['application/x-www-form-urlencoded', 'multipart/form-data'];

/** The options with which `main.ts` and the tests start the notification service. */
export function notificationOptions(config: NotificationConfig): ServiceOptions {
  return {
    name: 'notification',
    port: 8084,
    module: NotificationModule.forRoot(config),
    streamedRoutes: [{ url: '/api/unsubscribe/:token', contentTypes: FORMS, limitBytes: 4_096 }],
    strategy: (app) => ({ strategy: app.get(RabbitMqServer) }),
  };
}
