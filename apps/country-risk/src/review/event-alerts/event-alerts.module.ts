import { Module } from '@nestjs/common';
import { CountryModule } from '../../country/country.module.js';
import { EventAlerts } from './event-alerts.service.js';

/**
 * Provides the event alerts in a separate module to avoid a circular dependency: the events module depends on the reviews module, and both
 * need these alerts.
 */
@Module({ imports: [CountryModule], providers: [EventAlerts], exports: [EventAlerts] })
export class EventAlertsModule {}
