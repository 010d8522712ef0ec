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
  /** When the package left the state `sent`, or else when it will expire. */
  readonly endsAt: Date;
  readonly deliveries: readonly ReferralRecord<'package-delivery'>[];
  /** A consent withdrawal revoked the package after a delivery, and the recipient has not been told. */
  readonly owesRevocation: boolean;
}

/**
 * Returns the first withdrawal of a required consent since the package was created. A later consent does not make the package valid again.
 */
function withdrawalOf(file: ReferralFile, { position, facts }: ReferralRecord<'package'>): ReferralRecord<'consent'> | undefined {
  const toOrigin = isOriginAuthority(file, { authority: facts.isAuthority ?? true, country: facts.country });
  const needed = ['CN-08', 'CN-10', ...(toOrigin ? ['CN-03'] : [])];
  return recordsOf(file, 'consent').find(
    ({ position: later, recordedAt, facts: { code, given, recipient = facts.peer } }) =>
      later > position && recordedAt < new Date(facts.expiresAt) && !given && needed.includes(code) && recipient === facts.peer,
  );
}

/** Returns the packages, oldest first. The latest outcome counts, because an acceptance may arrive after a revocation or the expiry. */
export function packagesOf(file: ReferralFile, now: Date): SentPackage[] {
  return recordsOf(file, 'package').map((record) => {
    const isOwn = ({ facts }: { readonly facts: { readonly packageId: string } }): boolean => facts.packageId === record.recordId;
    const outcome = recordsOf(file, 'package-outcome').findLast(isOwn);
    const expiresAt = new Date(record.facts.expiresAt);
    const withdrawal = outcome === undefined ? withdrawalOf(file, record) : undefined;
    const deliveries = recordsOf(file, 'package-delivery').filter(isOwn);
    const unanswered = expiresAt <= now ? 'expired' : 'sent';
    return {
      record,
      state: outcome?.facts.outcome ?? (withdrawal === undefined ? unanswered : 'revoked'),
      endsAt: (outcome ?? withdrawal)?.recordedAt ?? expiresAt,
      deliveries,
      owesRevocation: withdrawal !== undefined && deliveries.length > 0 && deliveries.every(({ facts }) => facts.message === 'referral'),
    };
  });
}

/**
 * Returns whether the recipient is an authority of the person's country of origin. While the nationality is unknown, every foreign
 * authority counts as one.
 */
export function isOriginAuthority(file: ReferralFile, { authority, country }: Pick<Recipient, 'authority' | 'country'>): boolean {
  const { nationalities } = personOf(file);
  return authority && (nationalities.length === 0 || nationalities.includes(country));
}

/** Returns the reasons why nothing about the person may be sent to this recipient now. */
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

/** If consent (CN-10) was recorded without a choice of parts, the identifier may choose any. */
export const chosenParts = (file: ReferralFile, recipient: string): readonly PackagePart[] =>
  recordsOf(file, 'package-choice').findLast(({ facts }) => facts.recipient === recipient)?.facts.parts ?? PACKAGE_PARTS;

/**
 * The sender remains responsible until a package is accepted. An alert (AL-57) reports that the latest package was declined or has expired,
 * or that a revocation must still be delivered.
 */
export const packageRule: ReferralRule = (file, now) => {
  const packages = packagesOf(file, now);
  const alerts = packages.slice(-1).flatMap(({ record, state, endsAt }): AlertCondition[] => {
    if (state === 'accepted' || state === 'revoked') return [];
    const cause = state === 'declined' ? 'package-declined' : 'package-expired';
    return [{ code: 'AL-57', subject: `${cause}.${record.recordId}`, reasons: [cause], from: endsAt }];
  });
  const revocations = packages
    .filter(({ owesRevocation }) => owesRevocation)
    .map(({ record, endsAt }): AlertCondition => {
      const until = new Date(record.facts.expiresAt);
      return { code: 'AL-57', subject: `package-revoked.${record.recordId}`, reasons: ['package-revoked'], from: endsAt, until };
    });
  const waiting = packages.filter(({ state }) => state === 'sent');
  return {
    alerts: [...alerts, ...revocations],
    closingBlocks: waiting.length > 0 ? ['package-pending'] : [],
    changesAt: waiting.map(({ endsAt }) => endsAt),
  };
};
