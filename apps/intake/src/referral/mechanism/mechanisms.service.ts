import { Inject, Injectable } from '@nestjs/common';
import { DEFAULT_CALENDAR } from '@safeguard/contracts';
import type { ReferrerKind } from '@safeguard/contracts';
import { isAllowed } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { invalidField, Problem } from '@safeguard/platform';
import type { Referral } from '../referral.entity.js';
import { shippedStates } from './installation.loader.js';
import type { Installation } from './installation.loader.js';
import { withCurrentLaw } from './mechanism.js';
import type { BoundMechanism, Mechanism } from './mechanism.js';
import { StoredMechanism } from './stored-mechanism.entity.js';

export const INSTALLATION = Symbol('Installation');

/** Provides this installation's mechanisms, and the earlier descriptions that open referrals still follow. */
@Injectable()
export class Mechanisms {
  readonly all: readonly BoundMechanism[];
  readonly shippedStates: readonly string[] = shippedStates();
  private readonly descriptions: Map<string, Mechanism>;

  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {
    this.all = installation.mechanisms;
    this.descriptions = new Map(this.all.map(({ digest, description }) => [digest, description]));
  }

  /** The id may be omitted if there is only one mechanism. Throws `no-mechanism` (409) or `invalid-fields` (422). */
  chosen(id: string | undefined): BoundMechanism {
    if (this.all.length === 0)
      throw new Problem('no-mechanism', 409, 'This installation has no referral mechanism. Ask its operator to configure one.');
    const mechanism = id === undefined && this.all.length === 1 ? this.all[0] : this.all.find((each) => each.id === id);
    if (mechanism !== undefined) return mechanism;
    throw invalidField('#/mechanism', 'is-in', `must be one of ${this.all.map((each) => each.id).join(', ')}`);
  }

  referrerKindOf({ organisation, roles }: Caller): ReferrerKind {
    return this.installation.referrers.get(organisation) ?? (isAllowed(roles, 'referral.submit-from-return') ? 'immigration' : 'other');
  }

  async store(tx: Tx, { digest, description }: BoundMechanism): Promise<void> {
    await tx.createQueryBuilder().insert().into(StoredMechanism).values({ digest, description }).orIgnore().execute();
  }

  /** A referral keeps its original description and keeper. Other organisations and the holidays come from the current configuration. */
  async of(tx: Tx, { mechanism: id, mechanismDigest: digest, organisation: keeper }: Referral): Promise<BoundMechanism> {
    const description =
      this.descriptions.get(digest) ?? ((await tx.getRepository(StoredMechanism).findOneByOrFail({ digest })).description as Mechanism);
    this.descriptions.set(digest, description);
    const current = this.all.find((each) => each.id === id);
    return {
      id,
      title: current?.title ?? description.title ?? description.state,
      digest,
      description: withCurrentLaw(description, current?.description),
      keeper,
      dutyNumber: current?.keeper === keeper ? current.dutyNumber : undefined,
      organisations: new Map([...(current?.organisations ?? []), [description.keeper, keeper]]),
      calendar: { ...(current?.calendar ?? DEFAULT_CALENDAR), timeZone: description.timeZone },
    };
  }
}
