import { Injectable } from '@nestjs/common';
import { asSystem } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { followAddress } from './coordinator-alerts.queries.js';
import { letterDue, insertLettersForNewAddress } from './letter.queries.js';
import { SupportOutbox } from './support-outbox.service.js';

/** Mails new links to a partner's new address. The database revokes the links that went to the old address. */
@Injectable()
export class NewAddressService {
  constructor(private readonly outbox: SupportOutbox) {}

  async write(tx: Tx, partnerId: string, at: Date): Promise<void> {
    const letters = await asSystem(tx, () => insertLettersForNewAddress(tx, partnerId, at));
    await this.outbox.add(tx, [...letters.map(letterDue), ...(await asSystem(tx, () => followAddress(tx, partnerId, at)))]);
  }
}
