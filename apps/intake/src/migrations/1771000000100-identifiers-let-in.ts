import type { MigrationInterface } from 'typeorm';
import { sayWhoIsInvited } from './1769300007000-invited-by-account.js';

/** Identifiers of other organisations are told of a case only where they were let into it: notification learns who was. */
export class IdentifiersLetIn1771000000100 implements MigrationInterface {
  readonly name = 'IdentifiersLetIn1771000000100';

  async up(db: { query(sql: string): Promise<unknown> }): Promise<void> {
    await db.query(sayWhoIsInvited(`'representative', 'guardian', 'counsellor', 'identifier'`));
  }

  down(): Promise<void> {
    return Promise.resolve();
  }
}
