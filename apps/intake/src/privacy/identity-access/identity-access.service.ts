import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { decodeSerial, encodeCursor, Transactions } from '@safeguard/persistence';
import type { IdentityAccessPage, IdentityAccessQuery } from './identity-access.dto.js';
import { accessesOf } from './identity-access.queries.js';
import { PERSONAL_ACTS } from '@safeguard/contracts';

/** Lets a data protection officer review who accessed which identity, and for what purpose. */
@Injectable()
export class IdentityAccessService {
  constructor(private readonly transactions: Transactions) {}

  async list(caller: Caller, { action, limit = 50, cursor }: IdentityAccessQuery): Promise<IdentityAccessPage> {
    const before = decodeSerial(cursor);
    const acts = action === undefined ? PERSONAL_ACTS : [action];
    const rows = await this.transactions.run(caller, (tx) => accessesOf(tx, acts, before, limit + 1));
    const items = rows.slice(0, limit);
    const last = items.at(-1);
    return { items, next: rows.length > limit && last !== undefined ? encodeCursor([last.entry]) : null };
  }
}
