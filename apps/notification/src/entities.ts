import { CalendarFeed } from './subscriber/calendar-feed/calendar-feed.entity.js';
import { DutyContact } from './organisation/duty-contact.entity.js';
import { Recipient } from './routing/recipient/recipient.entity.js';
import { StoredSubscription } from './routing/subscription/subscription.entity.js';
import { WebhookSecret } from './channel/webhook/webhook-secret.entity.js';
import { Webhook } from './channel/webhook/webhook.entity.js';

/** Every entity of this service. `entities.spec.ts` compares them with the schema. */
export const ENTITIES = [CalendarFeed, DutyContact, Recipient, StoredSubscription, WebhookSecret, Webhook];
