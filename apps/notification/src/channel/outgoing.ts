import { EvidenceLetterDue } from '@safeguard/contracts';
import type { Reading } from '../text/notice-lines.js';
import type { Content } from '../text/notice.js';

/** `letter`: a mail whose text and address another service keeps. */
export const PUSH_CHANNELS = ['email', 'sms', 'webhook', 'letter'] as const;
export type PushChannel = (typeof PUSH_CHANNELS)[number];

/** One thing on its way to one receiver. */
export interface Outgoing {
  /** Stable over attempts, so that what is received twice is one to whoever compares ids. */
  readonly deliveryId: string;
  readonly channel: PushChannel;
  /** Empty of a webhook and of a letter. */
  readonly address: string;
  readonly subscriptionId: string | null;
  readonly webhookId: string | null;
  readonly reading: Reading;
  readonly content: Content;
  readonly createdAt: Date;
}

/** Of a letter: it asks for a record; the others go to partners. */
export const isOfIntake = (content: Content): boolean => content.kind === 'event' && content.code === EvidenceLetterDue.type;
