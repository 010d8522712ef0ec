import type { MigrationInterface } from 'typeorm';
import { InvitedByAccount1769300007000 } from './1769300007000-invited-by-account.js';

/** Notification forgot after 30 days who is invited to a case, and keeps it from now on: it is told of every case once more. */
export class InvitedSaidAgain1770700000202 implements MigrationInterface {
  readonly name = 'InvitedSaidAgain1770700000202';

  up(db: { query(sql: string): Promise<unknown> }): Promise<void> {
    return new InvitedByAccount1769300007000().up(db);
  }

  down(): Promise<void> {
    return Promise.resolve();
  }
}
