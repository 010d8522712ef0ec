import { Module } from '@nestjs/common';
import { CalendarConsumer } from './calendar/calendar.consumer.js';
import { CalendarService } from './calendar/calendar.service.js';
import { CatalogueService } from './catalogue.service.js';

/** The services that exist, the rules for which of them a case needs, and partners' working days. */
@Module({
  controllers: [CalendarConsumer],
  providers: [CatalogueService, CalendarService],
  exports: [CatalogueService],
})
export class CatalogueModule {}
