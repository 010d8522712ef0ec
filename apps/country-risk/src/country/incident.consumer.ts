import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ConcernRaised, FollowUpRecorded } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { IncidentService } from './incident.service.js';

/**
 * Messages from earlier versions have no `harm` field. For these only a safety concern counts, because `adverse` may just mean that safety
 * is unknown.
 */
const isHarm = (report: ConcernRaised | FollowUpRecorded): boolean => report.harm ?? (report.safety ?? 'unknown') !== 'unknown';

/** Stores only the fact and time of harm that partners report, not its kind or who reported it. */
@Controller()
export class IncidentConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly incidents: IncidentService,
  ) {}

  @EventPattern<string>(FollowUpRecorded.type)
  async onFollowUp(@Payload() batch: Received<FollowUpRecorded>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.incidents.recordHarm(tx, fresh.filter(isHarm)));
  }

  @EventPattern<string>(ConcernRaised.type)
  async onConcern(@Payload() batch: Received<ConcernRaised>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.incidents.recordHarm(tx, fresh.filter(isHarm)));
  }
}
