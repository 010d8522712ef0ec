import { PACKAGE_PARTS } from '@safeguard/contracts';
import type { PackagePart } from '@safeguard/contracts';
import { hasConsent, personOf } from '../file/person.js';
import { latestOf, recordsOf } from '../file/referral-file.js';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';
import type { AlertCondition, ReferralRule } from '../file/referral-rule.js';
import type { Recipient } from './recipient.js';

export const PACKAGE_DAYS = 30;
export const PACKAGE_STATES = ['sent', 'accepted', 'declined', 'revoked', 'expired'] as const;
export const SENDING_OBSTACLES = ['no-consent', 'no-origin-consent', 'asylum'] as const;

export interface SentPackage {
  readonly record: ReferralRecord<'package'>;
  readonly state: (typeof PACKAGE_STATES)[number];
  /** When it left the state `sent`, or will at the latest. */
  readonly endsAt: Date;
  readonly deliveries: readonly ReferralRecord<'package-delivery'>[];
}

/** Oldest first. The latest outcome counts: an acceptance may arrive after a revocation or the expiry. */
export function packagesOf(file: ReferralFile, now: Date): SentPackage[] {
  return recordsOf(file, 'package').map((record) => {
    const isOwn = ({ facts }: { readonly facts: { readonly packageId: string } }): boolean => facts.packageId === record.recordId;
    const outcome = recordsOf(file, 'package-outcome').findLast(isOwn);
    const expiresAt = new Date(record.facts.expiresAt);
    return {
      record,
      state: outcome?.facts.outcome ?? (expiresAt <= now ? 'expired' : 'sent'),
      endsAt: outcome?.recordedAt ?? expiresAt,
      deliveries: recordsOf(file, 'package-delivery').filter(isOwn),
    };
  });
}

/** While the person's nationality is unknown, every foreign authority may be that of their country of origin. */
export function isOriginAuthority(file: ReferralFile, { authority, country }: Recipient): boolean {
  const { nationalities } = personOf(file);
  return authority && (nationalities.length === 0 || nationalities.includes(country));
}

/** Why nothing about the person may go to this recipient now. */
export function sendingObstacles(file: ReferralFile, recipient: Recipient): (typeof SENDING_OBSTACLES)[number][] {
  const toOrigin = isOriginAuthority(file, recipient);
  const asylum = latestOf(file, 'asylum')?.facts.status;
  const applies = {
    'no-consent': !hasConsent(file, 'CN-10', recipient.id),
    'no-origin-consent': toOrigin && !hasConsent(file, 'CN-03'),
    asylum: toOrigin && asylum !== 'none' && asylum !== 'refused',
  };
  return SENDING_OBSTACLES.filter((obstacle) => applies[obstacle]);
}

/** Where CN-10 was recorded without a choice, the identifier states the parts. */
export const chosenParts = (file: ReferralFile, recipient: string): readonly PackagePart[] =>
  recordsOf(file, 'package-choice').findLast(({ facts }) => facts.recipient === recipient)?.facts.parts ?? PACKAGE_PARTS;

/** The sender stays responsible until a package is accepted. AL-57 reports that the latest one will not be. */
export const packageRule: ReferralRule = (file, now) => {
  const packages = packagesOf(file, now);
  const alerts = packages.slice(-1).flatMap(({ record, state, endsAt }): AlertCondition[] => {
    if (state === 'accepted' || state === 'revoked') return [];
    const cause = state === 'declined' ? 'package-declined' : 'package-expired';
    return [{ code: 'AL-57', subject: `${cause}.${record.recordId}`, reasons: [cause], from: endsAt }];
  });
  const waiting = packages.filter(({ state }) => state === 'sent');
  return { alerts, closingBlocks: waiting.length > 0 ? ['package-pending'] : [], changesAt: waiting.map(({ endsAt }) => endsAt) };
};
