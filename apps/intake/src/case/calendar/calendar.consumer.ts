import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { OrganisationCalendarArranged } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { CalendarService } from './calendar.service.js';

@Controller()
export class CalendarConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly calendars: CalendarService,
  ) {}

  @EventPattern<string>(OrganisationCalendarArranged.type)
  async onArranged(@Payload() batch: Received<OrganisationCalendarArranged>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.calendars.store(tx, fresh));
  }
}
