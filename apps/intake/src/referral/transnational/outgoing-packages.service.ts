import { Injectable } from '@nestjs/common';
import { addDaysTo } from '@safeguard/contracts';
import type { PackagePart } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { NotYours, Problem } from '@safeguard/platform';
import { latestOf, mayReadContent } from '../file/referral-file.js';
import type { ReferralFile } from '../file/referral-file.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAnswer, ReferralReading } from '../file/referral-files.service.js';
import { identitiesIn } from '../file/sealed-records.js';
import { deliver } from './delivery.client.js';
import type { Envelope } from './envelope.js';
import { FocalPoints } from './focal-points.service.js';
import { contentOf } from './package-content.js';
import type { PackageChannel } from './package-kinds.js';
import type { PackageConsentDto, PackageDto, PackageListView, PackageOutcomeDto } from './package.dto.js';
import { chosenParts, isOriginAuthority, PACKAGE_DAYS, packagesOf, sendingObstacles } from './packages.js';
import type { SentPackage } from './packages.js';
import type { Recipient } from './recipient.js';

const ADVICE = {
  'no-consent': 'The person has not consented to this recipient (CN-10). Their counsellor, representative or guardian can record that.',
  'no-origin-consent': 'This authority may be of the country of origin, so the person must also give CN-03.',
  asylum: 'An authority of the country of origin receives nothing while asylum is unknown, wished for, pending or granted.',
  'part-not-chosen': 'The person has not chosen all of these parts for this recipient.',
};

function refuseUnlessAllowed(file: ReferralFile, recipient: Recipient, parts: readonly PackagePart[]): void {
  const isChosen = parts.every((part) => chosenParts(file, recipient.id).includes(part));
  const obstacles = [...sendingObstacles(file, recipient), ...(isChosen ? [] : (['part-not-chosen'] as const))];
  if (obstacles.length > 0) throw new Problem('sending-barred', 409, obstacles.map((each) => ADVICE[each]).join(' '), { obstacles });
}

function packageIn({ file, now }: ReferralReading, packageId: string): SentPackage {
  const found = packagesOf(file, now).find(({ record }) => record.recordId === packageId);
  if (found === undefined) throw new NotYours('This referral has no such package.');
  return found;
}

const wrongState = ({ state }: SentPackage): Problem =>
  new Problem('package-state', 409, `The package is ${state}, so this is no longer possible.`, { state });

function receivedIn({ file, roles, open }: ReferralReading): PackageListView['received'] {
  const [referral, claims] = [latestOf(file, 'foreign-referral'), latestOf(file, 'foreign-claims')];
  if (referral === undefined || !mayReadContent(referral, roles)) return null;
  return { ...referral.facts, ...open(referral), ...(claims !== undefined && mayReadContent(claims, roles) ? open(claims) : {}) };
}

/** Sends the parts of a file that the person chose to a registered focal point abroad. */
@Injectable()
export class OutgoingPackages {
  constructor(
    private readonly files: ReferralFiles,
    private readonly focalPoints: FocalPoints,
  ) {}

  async list(caller: Caller, referralId: string): Promise<PackageListView> {
    const recipients = await this.focalPoints.recipients();
    return this.files.read(caller, referralId, 'referral.read', (reading) => {
      const { file, now, roles } = reading;
      const items = packagesOf(file, now).map(({ record, state, deliveries }) => ({
        ...{ ...record.facts, packageId: record.recordId, createdAt: record.recordedAt, state },
        deliveries: deliveries.map(({ facts: { channel, message }, recordedAt }) => ({ channel, message, at: recordedAt })),
      }));
      return {
        items: items.toReversed(),
        recipients: (roles.every((role) => role === 'monitor') ? [] : recipients).map((recipient) => ({
          ...{ peer: recipient.id, peerName: recipient.name, country: recipient.country, hasAddress: recipient.url !== undefined },
          isOriginAuthority: isOriginAuthority(file, recipient),
          obstacles: sendingObstacles(file, recipient),
          parts: chosenParts(file, recipient.id),
        })),
        received: receivedIn(reading),
      };
    });
  }

  /** Only the person's own side records their choice, so an identifier cannot consent and send alone. */
  consent(caller: Caller, referralId: string, { recipient, parts, toOrigin }: PackageConsentDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.consent-to-send', async ({ add }) => {
      await this.focalPoints.recipient(recipient);
      add('package-choice', { recipient, parts });
      add('consent', { code: 'CN-10', given: true, recipient });
      if (toOrigin === true) add('consent', { code: 'CN-03', given: true });
    });
  }

  /** Fixes the content and logs the disclosure. Nothing leaves until it is delivered. */
  create(caller: Caller, referralId: string, { recipient: id, parts }: PackageDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.send', async ({ file, now, add, open }) => {
      const recipient = await this.focalPoints.recipient(id);
      refuseUnlessAllowed(file, recipient, parts);
      if (packagesOf(file, now).some(({ record, state }) => state === 'sent' && record.facts.peer === id))
        throw new Problem('package-state', 409, 'A package to this recipient awaits its answer. Deliver that one again, or revoke it.');
      const expiresAt = addDaysTo(now, PACKAGE_DAYS).toISOString();
      const content = contentOf(file, identitiesIn(file, open)[0] ?? {}, parts, now);
      add('package', { peer: id, peerName: recipient.name, country: recipient.country, parts, expiresAt }, content);
    });
  }

  /** Delivers the package or, once it is revoked, the revocation. The file is not locked while the recipient answers. */
  async deliver(
    caller: Caller,
    referralId: string,
    packageId: string,
    channel: PackageChannel,
  ): Promise<ReferralAnswer & { envelope?: Envelope }> {
    const { recipient, message, envelope } = await this.files.read(caller, referralId, 'referral.send', (reading) =>
      this.sealed(reading, packageIn(reading, packageId)),
    );
    if (channel === 'api') await deliver(envelope, recipient);
    return this.files.act(caller, referralId, 'referral.send', ({ add }) => {
      add('package-delivery', { packageId, channel, message });
      return channel === 'file' ? { envelope } : {};
    });
  }

  /** An answer may be recorded late, because the recipient may have accepted before the expiry. */
  recordOutcome(caller: Caller, referralId: string, packageId: string, { outcome, reasons }: PackageOutcomeDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.send', (act) => {
      const sent = packageIn(act, packageId);
      if (sent.state !== 'sent' && (sent.state !== 'expired' || outcome === 'revoked')) throw wrongState(sent);
      act.add('package-outcome', { packageId, outcome }, { reasons });
    });
  }

  /** Consent and asylum are checked at each delivery, since either may have changed. */
  private async sealed(
    { file, open }: ReferralReading,
    sent: SentPackage,
  ): Promise<{ recipient: Recipient; message: 'referral' | 'revocation'; envelope: Envelope }> {
    const { record, state } = sent;
    const [recipient, packageId] = [await this.focalPoints.recipient(record.facts.peer), record.recordId];
    if (state === 'revoked') {
      const envelope = await this.focalPoints.seal(file.mechanism.id, recipient, { packageId, body: { revoked: true } });
      return { recipient, message: 'revocation', envelope };
    }
    if (state !== 'sent') throw wrongState(sent);
    refuseUnlessAllowed(file, recipient, record.facts.parts);
    const message = { packageId, issuedAt: record.recordedAt, expiresAt: sent.endsAt, body: { referral: open(record) } };
    return { recipient, message: 'referral', envelope: await this.focalPoints.seal(file.mechanism.id, recipient, message) };
  }
}
