import { Injectable } from '@nestjs/common';
import { addDaysTo } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import type { ReferralFile } from '../file/referral-file.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import { deliver } from './delivery.client.js';
import { FocalPoints } from './focal-points.service.js';
import { referralsWithOpenPackages } from './package-revocations.queries.js';
import { PACKAGE_DAYS, packagesOf } from './packages.js';
import type { SentPackage } from './packages.js';

/** Tells recipients that withdrawn consent has revoked a package. For a recipient without an address, an identifier sends a file. */
@Injectable()
export class PackageRevocations {
  constructor(
    private readonly transactions: Transactions,
    private readonly files: ReferralFiles,
    private readonly focalPoints: FocalPoints,
    private readonly clock: Clock,
  ) {}

  /** Returns the number of revocations delivered. */
  async deliverDue(portions: Portions): Promise<number> {
    const now = this.clock.now();
    const open = await this.transactions.run(SYSTEM, (tx) => referralsWithOpenPackages(tx, addDaysTo(now, -PACKAGE_DAYS), portions.except));
    let delivered = 0;
    for (const { referralId } of open) {
      try {
        const file = await this.transactions.run(SYSTEM, (tx) => this.files.loadCurrent(tx, referralId));
        if (file === undefined) continue;
        for (const sent of packagesOf(file, now)) if (sent.owesRevocation && (await this.revoke(file, sent))) delivered += 1;
      } catch (error) {
        portions.setAside(referralId, error);
      }
    }
    return delivered;
  }

  private async revoke({ referralId, mechanism }: ReferralFile, { record: { recordId: packageId, facts } }: SentPackage): Promise<boolean> {
    const recipient = await this.focalPoints.recipient(facts.peer);
    if (recipient.url === undefined) return false;
    await deliver(await this.focalPoints.signAndEncrypt(mechanism.id, recipient, { packageId, body: { revoked: true } }), recipient);
    await this.transactions.run(SYSTEM, (tx) =>
      this.files.actIn(tx, SYSTEM, referralId, 'referral.send', ({ add }) => {
        add('package-delivery', { packageId, channel: 'api', message: 'revocation' });
      }),
    );
    return true;
  }
}
