import { EvidenceLetterDue } from '@safeguard/contracts';
import type { ReaderLocale } from '../text/notice-lines.js';
import type { Content } from '../text/notice.js';

/** A `letter` is a mail whose text and address another service stores. */
export const PUSH_CHANNELS = ['email', 'sms', 'webhook', 'letter'] as const;
export type PushChannel = (typeof PUSH_CHANNELS)[number];

/** One message to be sent to one receiver. */
export interface Outgoing {
  /** Stays the same across attempts, so that a receiver can detect duplicates. */
  readonly deliveryId: string;
  readonly channel: PushChannel;
  /** Empty for webhooks and letters. */
  readonly address: string;
  readonly subscriptionId: string | null;
  readonly webhookId: string | null;
  readonly reading: ReaderLocale;
  readonly content: Content;
  readonly createdAt: Date;
}

/** Whether a letter is an evidence request from intake. Other letters go to partners. */
export const isEvidenceLetter = (content: Content): boolean => content.kind === 'event' && content.code === EvidenceLetterDue.type;
