import { Module } from '@nestjs/common';
import { CountryModule } from '../../country/country.module.js';
import { ImpactModule } from '../../impact/impact.module.js';
import { ReviewModule } from '../../review/review.module.js';
import { RulebookModule } from '../../rulebook/rulebook.module.js';
import { CountryEventController } from './country-event.controller.js';
import { CountryEventService } from './country-event.service.js';
import { DepartureConsumer } from './departure.consumer.js';
import { EndedEventsWorker } from './ended-events.worker.js';
import { EventAlertsModule } from '../../review/event-alerts/event-alerts.module.js';
import { RegionNoteController } from './region-note.controller.js';
import { RegionNoteService } from './region-note.service.js';
import { ReportedEventService } from './reported-event.service.js';

@Module({
  imports: [CountryModule, EventAlertsModule, ImpactModule, ReviewModule, RulebookModule],
  controllers: [CountryEventController, RegionNoteController, DepartureConsumer],
  providers: [CountryEventService, EndedEventsWorker, RegionNoteService, ReportedEventService],
  exports: [CountryEventService, EventAlertsModule, ReportedEventService],
})
export class CountryEventModule {}
