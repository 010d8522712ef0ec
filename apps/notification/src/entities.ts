import { CalendarFeed } from './calendar-feed/calendar-feed.entity.js';
import { DutyContact } from './organisation/duty-contact.entity.js';
import { Recipient } from './recipient/recipient.entity.js';
import { StoredSubscription } from './subscription/subscription.entity.js';
import { WebhookSecret } from './webhook/webhook-secret.entity.js';
import { Webhook } from './webhook/webhook.entity.js';

/** Every entity of this service. `entities.spec.ts` compares them with the schema. */
export const ENTITIES = [CalendarFeed, DutyContact, Recipient, StoredSubscription, WebhookSecret, Webhook];
