import { Module } from '@nestjs/common';
import { CountryModule } from '../country/country.module.js';
import { EventAlerts } from './event-alerts.service.js';

/** Apart from the events, which need the reviews: these need the alerts too. */
@Module({ imports: [CountryModule], providers: [EventAlerts], exports: [EventAlerts] })
export class EventAlertsModule {}
