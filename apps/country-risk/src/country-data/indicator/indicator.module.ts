import { Module } from '@nestjs/common';
import { CountryModule } from '../../country/country.module.js';
import { CountryEventModule } from '../country-event/country-event.module.js';
import { ImpactModule } from '../../impact/impact.module.js';
import { ReviewModule } from '../../review/review.module.js';
import { RulebookModule } from '../../rulebook/rulebook.module.js';
import { DemonstrationService } from './demonstration.service.js';
import { EmbeddedLoader } from './embedded.loader.js';
import { FetchedImportService } from './fetched-import.service.js';
import { ImportJobController } from './import-job.controller.js';
import { ImportJobService } from './import-job.service.js';
import { IndicatorEntryController } from './indicator-entry.controller.js';
import { IndicatorEntryService } from './indicator-entry.service.js';
import { IndicatorImportController } from './indicator-import.controller.js';
import { IndicatorImportService } from './indicator-import.service.js';
import { IndicatorWatchService } from './indicator-watch.service.js';
import { IndicatorWatchWorker } from './indicator-watch.worker.js';
import { LoweringService } from './lowering.service.js';
import { ReadingService } from './reading.service.js';
import { SecondAnalystAlerts } from './second-analyst-alerts.service.js';
import { SnapshotService } from './snapshot/snapshot.service.js';
import { SourcesService } from './sources.service.js';

@Module({
  imports: [CountryModule, CountryEventModule, ImpactModule, ReviewModule, RulebookModule],
  controllers: [IndicatorImportController, IndicatorEntryController, ImportJobController],
  providers: [
    SourcesService,
    ReadingService,
    ImportJobService,
    IndicatorImportService,
    IndicatorEntryService,
    SnapshotService,
    DemonstrationService,
    EmbeddedLoader,
    IndicatorWatchService,
    IndicatorWatchWorker,
    FetchedImportService,
    LoweringService,
    SecondAnalystAlerts,
  ],
  exports: [IndicatorImportService, SourcesService, IndicatorEntryService, ReadingService, FetchedImportService],
})
export class IndicatorModule {}
