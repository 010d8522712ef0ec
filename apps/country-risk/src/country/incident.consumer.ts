import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ConcernRaised, FollowUpRecorded } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { IncidentService } from './incident.service.js';

/** Of an earlier version, which does not say it, only a concern tells: `adverse` may be that nobody knows. */
const isHarm = (report: ConcernRaised | FollowUpRecorded): boolean => report.harm ?? (report.safety ?? 'unknown') !== 'unknown';

/** Of what partners report only that there was harm is kept, and when: not which, nor who said it. */
@Controller()
export class IncidentConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly incidents: IncidentService,
  ) {}

  @EventPattern<string>(FollowUpRecorded.type)
  async onFollowUp(@Payload() batch: Received<FollowUpRecorded>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.incidents.noteHarm(tx, fresh.filter(isHarm)));
  }

  @EventPattern<string>(ConcernRaised.type)
  async onConcern(@Payload() batch: Received<ConcernRaised>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.incidents.noteHarm(tx, fresh.filter(isHarm)));
  }
}
