import { Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { Transactions, transactionsToken } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { CaseActModule } from '../../case/act/case-act.module.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { CaseVaults } from './case-vaults.service.js';
import type { EvidenceFileConfig } from './evidence-file.config.js';
import { EvidenceFileController } from './evidence-file.controller.js';
import { EvidenceFileService } from './evidence-file.service.js';
import { FileStore } from './file-store.js';
import { storeOf } from './file-store.loader.js';
import { FileUpkeep } from './file-maintenance.service.js';
import { FileUpkeepWorker } from './file-maintenance.worker.js';
import { ReceivedFiles } from './received-files.service.js';
import { VirusScanner } from './virus-scanner.client.js';

@Module({})
export class EvidenceFileModule {
  static forRoot(config: EvidenceFileConfig): DynamicModule {
    const folder = config.INTAKE_FILES_FOLDER;
    return {
      module: EvidenceFileModule,
      imports: [CaseActModule],
      controllers: [EvidenceFileController],
      providers: [
        { provide: FileStore, useFactory: () => storeOf(config) },
        { provide: VirusScanner, useFactory: () => new VirusScanner(config.INTAKE_CLAMD) },
        {
          provide: ReceivedFiles,
          inject: [FileStore, VirusScanner, Transactions, IdentityVault, Clock],
          useFactory: (store: FileStore, scanner: VirusScanner, transactions: Transactions, vault: IdentityVault, clock: Clock) =>
            new ReceivedFiles(folder, store, scanner, transactions, vault, clock),
        },
        {
          provide: FileUpkeep,
          inject: [FileStore, transactionsToken('worker'), Clock],
          useFactory: (store: FileStore, transactions: Transactions, clock: Clock) => new FileUpkeep(folder, store, transactions, clock),
        },
        CaseVaults,
        EvidenceFileService,
        FileUpkeepWorker,
      ],
      exports: [EvidenceFileService, ReceivedFiles, CaseVaults],
    };
  }
}
