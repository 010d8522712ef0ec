import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { WebhookAddresses } from '../channel/webhook/webhook-addresses.service.js';
import { NotificationConfig } from '../notification.config.js';

/** Runs one-off backfills of data that an earlier release stored. */
@Injectable()
export class UpgradesWorker extends DueTasks {
  constructor(addresses: WebhookAddresses, { NOTIFICATION_DUE_POLL_MS }: NotificationConfig) {
    super(NOTIFICATION_DUE_POLL_MS, [
      {
        id: 'webhook addresses',
        every: NOTIFICATION_DUE_POLL_MS === 0 ? 0 : '1h',
        description: 'Encrypts webhook addresses that an earlier release stored in the clear.',
        run: () => addresses.encryptLegacyUrls(),
      },
    ]);
  }
}
