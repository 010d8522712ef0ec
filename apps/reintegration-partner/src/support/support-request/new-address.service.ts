import { Injectable } from '@nestjs/common';
import { Outbox } from '@safeguard/messaging';
import { asSystem } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { letterDue, writeAnew } from './letter.queries.js';

/** The database ends the links that went to a partner's old address; what they were about is written to the new one. */
@Injectable()
export class NewAddressService {
  constructor(private readonly outbox: Outbox) {}

  async write(tx: Tx, partnerId: string, at: Date): Promise<void> {
    const letters = await asSystem(tx, () => writeAnew(tx, partnerId, at));
    await this.outbox.add(tx, letters.map(letterDue));
  }
}
