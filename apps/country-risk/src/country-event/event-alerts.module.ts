import { Module } from '@nestjs/common';
import { EventAlerts } from './event-alerts.service.js';

/** Apart from the events, which need the reviews: these need the alerts too. */
@Module({ providers: [EventAlerts], exports: [EventAlerts] })
export class EventAlertsModule {}
