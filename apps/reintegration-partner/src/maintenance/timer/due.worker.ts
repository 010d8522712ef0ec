import { Injectable } from '@nestjs/common';
import { InjectDataSource } from '@nestjs/typeorm';
import { QueueDepth } from '@safeguard/messaging';
import { purgeAnswersTask } from '@safeguard/persistence';
import { DueTasks } from '@safeguard/platform';
import type { Interval } from '@safeguard/platform';
import { DataSource } from 'typeorm';
import { ArrivalService } from '../../support/arrival/arrival.service.js';
import { CapacityService } from '../../directory/capacity/capacity.service.js';
import { ErasureService } from '../erasure/erasure.service.js';
import { FollowUpService } from '../../support/follow-up/follow-up.service.js';
import { PartnerService } from '../../directory/partner/partner.service.js';
import { ReintegrationPartnerConfig } from '../../reintegration-partner.config.js';
import { NoteService } from '../../support/notes/note.service.js';
import { QualityService } from '../statistics/quality.service.js';
import { DirectoryChangeService } from '../../support/support-request/directory-change.service.js';
import { DueSupportService } from '../../support/support-request/due-support.service.js';
import { HostRequestService } from '../../support/support-request/host-request.service.js';
import { SendingService } from '../../support/support-request/sending.service.js';

/** Handles the deadlines of offers, confirmations, arrivals and follow-ups, and applies directory changes to cases. */
@Injectable()
export class DueWorker extends DueTasks {
  constructor(
    support: DueSupportService,
    sending: SendingService,
    hostRequests: HostRequestService,
    changes: DirectoryChangeService,
    arrivals: ArrivalService,
    followUps: FollowUpService,
    capacity: CapacityService,
    notes: NoteService,
    quality: QualityService,
    erasures: ErasureService,
    partners: PartnerService,
    queues: QueueDepth,
    { REINTEGRATION_PARTNER_DUE_POLL_MS }: ReintegrationPartnerConfig,
    @InjectDataSource() dataSource: DataSource,
  ) {
    // Sets the interval to 0 when timers are disabled, so that every explicitly requested round also runs these tasks.
    const paced = (every: Interval): Interval => (REINTEGRATION_PARTNER_DUE_POLL_MS === 0 ? 0 : every);
    super(REINTEGRATION_PARTNER_DUE_POLL_MS, [
      {
        id: 'provisional requests',
        description: 'Sends provisional support requests once the case has stopped changing.',
        run: queues.throttled((portions) => sending.sendDueProvisional(portions)),
      },
      {
        id: 'amendments',
        description: 'Notifies partners of changes to a request.',
        run: queues.throttled((portions) => sending.announceDue(portions)),
      },
      {
        id: 'host requests',
        description: 'Ends host requests whose last day has passed.',
        run: (portions) => hostRequests.endExpired(portions),
      },
      {
        id: 'silence',
        description: 'Handles offers that a partner has not answered in time.',
        run: queues.throttled((portions) => support.handleUnansweredOffers(portions)),
      },
      {
        id: 'lapse',
        description: 'Ends support confirmations that have expired.',
        run: queues.throttled((portions) => support.lapse(portions)),
      },
      {
        id: 'counter-offers',
        description: 'Turns accepted counter-offers into confirmations, or lets them lapse.',
        run: (portions) => notes.honour(portions),
      },
      { id: 'arrival', description: 'Raises alerts for unconfirmed arrivals.', run: (portions) => arrivals.raiseDue(portions) },
      {
        id: 'follow-up',
        description: 'Raises alerts for due and overdue follow-up visits.',
        run: (portions) => followUps.raiseDue(portions),
      },
      {
        id: 'capacity',
        every: paced('1h'),
        description: 'Asks partners to update a capacity that is 14 days old.',
        run: () => capacity.askAgain(),
      },
      { id: 'quality', every: '24h', description: 'Updates the partners’ reliability figures.', run: () => quality.updateScores() },
      {
        id: 'erased persons',
        description: 'Deletes what the service holds about erased cases.',
        run: (portions) => erasures.reduceDue(portions),
      },
      {
        id: 'partners without ground',
        description: 'Ends the offers and confirmations of partners that are no longer eligible.',
        run: queues.throttled((portions) => changes.endIneligible(portions)),
      },
      {
        id: 'outgrown promises',
        description: 'Ends confirmations that a partner’s new restrictions exclude.',
        run: queues.throttled((portions) => changes.endOutgrown(portions)),
      },
      {
        id: 'new partners',
        description: 'Matches unserved requests with newly available partners.',
        run: queues.throttled((portions) => changes.askNewPartners(portions)),
      },
      {
        id: 'partners kept away',
        every: paced('1h'),
        description: 'Publishes all partner exclusions again, in case a message was lost.',
        run: () => partners.publishExclusions(),
      },
      purgeAnswersTask(dataSource),
    ]);
  }
}
