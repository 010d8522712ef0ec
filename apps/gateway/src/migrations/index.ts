import { auditLogMigration, auditReadersMigration, auditRetentionMigration } from '@safeguard/audit';
import { OwnersFunctions1780800000900 } from '@safeguard/persistence';
import type { MigrationClass } from '@safeguard/persistence';
import { Sessions1764000000001 } from './1764000000001-sessions.js';
import { OwnRecord1764000000002 } from './1764000000002-own-record.js';
import { SignedEntries1764900001000 } from './1764900001000-signed-entries.js';
import { SignOuts1769100000000 } from './1769100000000-sign-outs.js';
import { IssuerLogouts1781900100100 } from './1781900100100-issuer-logouts.js';

export const MIGRATIONS: MigrationClass[] = [
  Sessions1764000000001,
  OwnRecord1764000000002,
  auditLogMigration({ sequencer: 'gateway_app', reader: 'gateway_app' }),
  SignedEntries1764900001000,
  auditRetentionMigration({ sequencer: 'gateway_app' }),
  SignOuts1769100000000,
  auditReadersMigration({ sequencer: 'gateway_app', reader: 'gateway_app' }),
  OwnersFunctions1780800000900,
  IssuerLogouts1781900100100,
];
