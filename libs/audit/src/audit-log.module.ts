import { Global, Inject, Injectable, Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import type { LoggingService } from '@safeguard/contracts';
import { Transactions, transactionsToken } from '@safeguard/persistence';
import { Clock, DueTasks } from '@safeguard/platform';
import type { AuditLogConfig } from './log/audit-log.config.js';
import { auditLogController } from './log/audit-log.controller.js';
import { AuditLogService } from './log/audit-log.service.js';
import { Commitments } from './log/commitments.js';
import { EntryRetention } from './log/entry-retention.service.js';
import { readLogKeys } from './log/log-keys.js';
import type { LogKeys } from './log/log-keys.js';
import { Sequencer } from './log/sequencer.service.js';
import { parseVerifierKey } from './note/verifier-key.js';
import { RecordSigner } from './record/record-signer.service.js';
import { Refusals } from './access-denial/access-denial-recorder.service.js';
import { CheckpointSender } from './witness/checkpoint-sender.service.js';

const splitOnSpaces = (setting = ''): string[] => setting.split(/\s+/).filter(Boolean);

export interface AuditLogOptions {
  readonly service: LoggingService;
  readonly config: AuditLogConfig;
  /** The named database role that numbers and signs entries, if it differs from the role that serves requests. */
  readonly sequencer?: string;
}

const KEYS = Symbol('audit log keys');
const CONFIG = Symbol('audit log settings');

/**
 * Sequences new entries about once a second and deletes expired ones once an hour. If several replicas try at once, only one does the work.
 */
@Injectable()
export class AuditLogWorker extends DueTasks {
  constructor(sequencer: Sequencer, retention: EntryRetention, @Inject(CONFIG) { AUDIT_EVERY_MS }: AuditLogConfig) {
    super(AUDIT_EVERY_MS, [
      {
        id: 'audit log',
        description: 'Numbers and signs new audit entries.',
        run: () => sequencer.sequenceDue(),
        runsWhileClockInDoubt: true,
      },
      {
        id: 'end of audit entries',
        every: '1h',
        description: 'Deletes audit entries after their retention period.',
        run: () => retention.deleteOldestTile(),
      },
    ]);
  }
}

/** Sends checkpoints from every replica. A witness accepts a checkpoint that it already has. */
@Injectable()
export class CheckpointWorker extends DueTasks {
  constructor(sender: CheckpointSender, @Inject(CONFIG) { AUDIT_SEND_TO }: AuditLogConfig) {
    super(splitOnSpaces(AUDIT_SEND_TO).length > 0 ? '1m' : 0, [
      { id: 'checkpoints to witnesses', description: 'Sends the audit log’s checkpoint to its witnesses.', run: () => sender.send() },
    ]);
  }
}

/** The audit log of one service. It numbers and signs what `recordAudit` wrote, and serves it under /api/audit/<service>. */
@Global()
@Module({})
export class AuditLogModule {
  static forRoot({ service, config, sequencer }: AuditLogOptions): DynamicModule {
    const witnesses = splitOnSpaces(config.AUDIT_WITNESSES).map(parseVerifierKey);
    const receivers = splitOnSpaces(config.AUDIT_SEND_TO);
    return {
      module: AuditLogModule,
      controllers: [auditLogController(service)],
      providers: [
        { provide: KEYS, useFactory: () => readLogKeys(config.AUDIT_KEY_FILE, `${config.AUDIT_ORIGIN}/${service}`) },
        Refusals,
        { provide: Commitments, inject: [KEYS], useFactory: (keys: LogKeys) => new Commitments(keys) },
        { provide: RecordSigner, inject: [KEYS], useFactory: (keys: LogKeys) => new RecordSigner(keys) },
        {
          provide: Sequencer,
          inject: [transactionsToken(sequencer), KEYS],
          useFactory: async (transactions: Transactions, keys: LogKeys) => {
            const numbering = new Sequencer(transactions, keys);
            await numbering.requireOwnLog(splitOnSpaces(config.AUDIT_LOST_KEYS));
            return numbering;
          },
        },
        {
          provide: AuditLogService,
          inject: [Transactions, KEYS, Clock],
          useFactory: (transactions: Transactions, keys: LogKeys, clock: Clock) =>
            new AuditLogService(transactions, keys, witnesses, clock),
        },
        {
          provide: EntryRetention,
          inject: [transactionsToken(sequencer), KEYS, Clock],
          useFactory: (transactions: Transactions, keys: LogKeys, clock: Clock) => new EntryRetention(transactions, keys, clock),
        },
        {
          provide: CheckpointSender,
          inject: [Transactions],
          useFactory: (transactions: Transactions) => new CheckpointSender(transactions, witnesses, receivers),
        },
        { provide: CONFIG, useValue: config },
        AuditLogWorker,
        CheckpointWorker,
      ],
      exports: [AuditLogWorker, Commitments, RecordSigner],
    };
  }
}
