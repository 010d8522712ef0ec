import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { addDaysTo } from '@safeguard/contracts';
import { Clock, Problem } from '@safeguard/platform';
import { IntakeConfig } from '../../intake.config.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { BoundMechanism } from '../mechanism/mechanism.js';
import { Mechanisms } from '../mechanism/mechanisms.service.js';
import { openEnvelope, RefusedEnvelope, createEnvelope } from './envelope.js';
import type { Envelope, Fault, Message, Opened } from './envelope.js';
import { keysFrom } from './package-keys.js';
import type { OwnKeys } from './package-keys.js';
import { PACKAGE_DAYS } from './packages.js';
import type { Recipient } from './recipient.js';
import { loadRecipients } from './recipients.loader.js';

export type FocalPoint = OwnKeys & { readonly mechanism: BoundMechanism };

const REFUSALS: Readonly<Record<Fault, () => Problem>> = {
  unreadable: () =>
    new Problem('package-unreadable', 422, 'This is not a referral package. Use the JSON file exactly as the sender exported it.'),
  tampered: () =>
    new Problem('package-tampered', 422, 'The package was changed or damaged after it was signed. Ask the sender to send it again.'),
  misaddressed: () =>
    new Problem('package-misaddressed', 422, 'The package is addressed to another recipient. Ask the sender to check your public keys.'),
  'unknown-sender': () =>
    new Problem('package-sender-unknown', 422, 'The sender is not registered here. Ask your operator to add its keys to recipients.yaml.'),
  expired: () => new Problem('package-expired', 422, 'The package has expired. Ask the sender for a new one.'),
};

export const refusalFor = (fault: Fault): Problem => REFUSALS[fault]();

/** This installation's keys, one pair for each mechanism, and the registered foreign focal points. */
@Injectable()
export class FocalPoints implements OnModuleInit {
  constructor(
    private readonly config: IntakeConfig,
    private readonly mechanisms: Mechanisms,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /** A faulty registry prevents start-up. */
  async onModuleInit(): Promise<void> {
    await this.recipients();
  }

  /** The registry is read on each use, so adding or removing a recipient needs no restart. */
  recipients(): Promise<readonly Recipient[]> {
    return loadRecipients(this.config.INTAKE_REFERRAL_FOLDER);
  }

  /** Throws `recipient-unknown` (409). */
  async recipient(id: string): Promise<Recipient> {
    const found = (await this.recipients()).find((each) => each.id === id);
    if (found !== undefined) return found;
    throw new Problem('recipient-unknown', 409, 'This recipient is not registered. Ask your operator to add it to recipients.yaml.');
  }

  /** Returns this installation's focal points, for one keeper or for all keepers. */
  own(keeper?: string): FocalPoint[] {
    const kept = this.mechanisms.all.filter((mechanism) => keeper === undefined || mechanism.keeper === keeper);
    return kept.map((mechanism) => ({ ...this.keysOf(mechanism.id), mechanism }));
  }

  /** Signs and encrypts a message. By default, a reply or revocation is valid for as long as a package, counted from now. */
  signAndEncrypt(mechanism: string, to: Recipient, message: Pick<Message, 'packageId' | 'body'> & Partial<Message>): Promise<Envelope> {
    const now = this.clock.now();
    return createEnvelope({ issuedAt: now, expiresAt: addDaysTo(now, PACKAGE_DAYS), ...message }, this.keysOf(mechanism), to);
  }

  /** Throws a 422 problem if the envelope is refused. */
  async decryptAndVerify(envelope: unknown, keeper?: string): Promise<Opened<FocalPoint, Recipient>> {
    try {
      return await openEnvelope(envelope, this.own(keeper), await this.recipients(), this.clock.now());
    } catch (error) {
      throw error instanceof RefusedEnvelope ? refusalFor(error.fault) : error;
    }
  }

  /** The keys are derived from the key store's root secret. Its backup therefore restores them, and no further secret has to be stored. */
  private keysOf(mechanism: string): OwnKeys {
    const digestOf = this.vault.keyedDigests('package keys');
    return keysFrom((use) => Buffer.from(digestOf(`${use}:${mechanism}`), 'hex'));
  }
}
