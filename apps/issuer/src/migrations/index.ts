import { auditLogMigration, auditReadersMigration, auditRetentionMigration } from '@safeguard/audit';
import { OwnersFunctions1780800000900, rememberedAnswersMigration } from '@safeguard/persistence';
import type { MigrationClass } from '@safeguard/persistence';
import { Accounts1764100000000 } from './1764100000000-accounts.js';
import { OneInvitationAnAccount1764100001000 } from './1764100001000-one-invitation-an-account.js';
import { OwnAccounts1764900001000 } from './1764900001000-own-accounts.js';
import { TwoLetIntoPartners1769300007000 } from './1769300007000-two-let-into-partners.js';
import { GuestsOfTheirInviter1769300007100 } from './1769300007100-guests-of-their-inviter.js';
import { RenewedAccounts1772000000300 } from './1772000000300-renewed-accounts.js';

export const MIGRATIONS: MigrationClass[] = [
  Accounts1764100000000,
  OneInvitationAnAccount1764100001000,
  auditLogMigration({ sequencer: 'issuer_app', reader: 'issuer_app' }),
  OwnAccounts1764900001000,
  rememberedAnswersMigration({ answers: 'issuer_app', upkeep: 'issuer_app' }),
  auditRetentionMigration({ sequencer: 'issuer_app' }),
  auditReadersMigration({ sequencer: 'issuer_app', reader: 'issuer_app' }),
  TwoLetIntoPartners1769300007000,
  GuestsOfTheirInviter1769300007100,
  RenewedAccounts1772000000300,
  OwnersFunctions1780800000900,
];
