import { SEVERITIES } from '@safeguard/contracts';
import type { Severity } from '@safeguard/contracts';
import { isAddressed } from '../alert/audience.js';
import type { AudienceEntry } from '../alert/audience.js';
import type { Wishes } from '../delivery/due-at.js';
import type { Reading } from '../text/notice-lines.js';

/** Events one can subscribe to besides alerts. They carry codes, never facts. */
export const EVENT_TOPICS = [
  'return.status-changed',
  'return.objection-lodged',
  'return.objection-resolved',
  'country-risk.changed',
] as const;
export type EventTopic = (typeof EVENT_TOPICS)[number];

/** What somebody asked to be told of, where, and how they read. */
export interface Subscription extends Reading, Wishes {
  readonly subscriptionId: string;
  readonly userId: string;
  readonly organisation: string;
  readonly roles: readonly string[];
  /** AL-xx and event topics; empty = every alert. */
  readonly topics: readonly string[];
  /** Of `return.status-changed`: only into these states; empty = all. */
  readonly states: readonly string[];
  readonly minSeverity: Severity;
  readonly country: string | null;
  readonly forOrganisation: string | null;
  readonly channel: 'in-app' | 'email' | 'sms' | 'webhook';
  /** Of mail and text messages the subscriber's own, of a webhook its URL. */
  readonly address: string | null;
  readonly webhookId: string | null;
}

export interface AlertOccasion {
  readonly code: string;
  readonly severity: Severity;
  readonly country: string | null;
  readonly audience: readonly AudienceEntry[];
  /** Of its case: an alert for monitors alone names none in its audience. */
  readonly authority: string | null;
}

/** A subscription chooses among what is addressed to its owner; it never shows more. */
export function wantsAlert(subscription: Subscription, alert: AlertOccasion): boolean {
  const { topics, minSeverity, country, forOrganisation } = subscription;
  return (
    (topics.length === 0 || topics.includes(alert.code)) &&
    SEVERITIES.indexOf(alert.severity) >= SEVERITIES.indexOf(minSeverity) &&
    // A critical alert may leave out its country for the sake of a former partner: it can be of any.
    (country === null || country === alert.country || (alert.country === null && alert.severity === 'critical')) &&
    (forOrganisation === null ||
      forOrganisation === alert.authority ||
      alert.audience.some((entry) => entry.organisation === forOrganisation)) &&
    isAddressed(alert.audience, subscription)
  );
}

export interface EventOccasion {
  readonly topic: EventTopic;
  readonly country: string | null;
  /** null: an event of a country, of no organisation's case. */
  readonly authority: string | null;
  readonly state: string | null;
}

const OF_AUTHORITY = ['officer', 'senior-officer'];
const OF_ALL_CASES = ['monitor'];
const OF_COUNTRIES = ['officer', 'senior-officer', 'monitor', 'analyst', 'auditor'];

/** Events of cases go to their authority and to monitors; events of countries to those who read profiles. */
export function wantsEvent(subscription: Subscription, event: EventOccasion): boolean {
  const { topics, states, country, forOrganisation, roles, organisation } = subscription;
  const has = (wanted: readonly string[]): boolean => roles.some((role) => wanted.includes(role));
  const maySee =
    event.authority === null ? has(OF_COUNTRIES) : has(OF_ALL_CASES) || (has(OF_AUTHORITY) && organisation === event.authority);
  return (
    maySee &&
    topics.includes(event.topic) &&
    (event.topic !== 'return.status-changed' || states.length === 0 || states.includes(event.state ?? '')) &&
    (country === null || country === event.country) &&
    (forOrganisation === null || forOrganisation === event.authority)
  );
}
