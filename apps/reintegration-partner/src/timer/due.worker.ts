import { Injectable } from '@nestjs/common';
import { InjectDataSource } from '@nestjs/typeorm';
import { QueueDepth } from '@safeguard/messaging';
import { forgetAnswers } from '@safeguard/persistence';
import { atMostEvery, DueTasks } from '@safeguard/platform';
import { DataSource } from 'typeorm';
import { ArrivalService } from '../arrival/arrival.service.js';
import { CapacityService } from '../capacity/capacity.service.js';
import { AuthorityConditionsService } from '../confirmation/authority-conditions.service.js';
import { ErasureService } from '../erasure/erasure.service.js';
import { FollowUpService } from '../follow-up/follow-up.service.js';
import { ReintegrationPartnerConfig } from '../reintegration-partner.config.js';
import { NoteService } from '../thread/note.service.js';
import { QualityService } from '../statistics/quality.service.js';
import { DirectoryChangeService } from '../support-request/directory-change.service.js';
import { DueSupportService } from '../support-request/due-support.service.js';

const HOUR_MS = 3_600_000;

/** Deadlines of offers, confirmations, arrivals and follow-ups, and changes of the directory that cases have to hear of. */
@Injectable()
export class DueWorker extends DueTasks {
  constructor(
    support: DueSupportService,
    changes: DirectoryChangeService,
    arrivals: ArrivalService,
    followUps: FollowUpService,
    capacity: CapacityService,
    notes: NoteService,
    quality: QualityService,
    erasures: ErasureService,
    conditions: AuthorityConditionsService,
    queues: QueueDepth,
    { REINTEGRATION_PARTNER_DUE_POLL_MS }: ReintegrationPartnerConfig,
    @InjectDataSource() dataSource: DataSource,
  ) {
    super(REINTEGRATION_PARTNER_DUE_POLL_MS, [
      { name: 'silence', run: queues.unhurried(() => support.passOnSilence()) },
      { name: 'lapse', run: queues.unhurried(() => support.lapse()) },
      { name: 'counter-offers', run: () => notes.honour() },
      { name: 'arrival', run: () => arrivals.raiseDue() },
      { name: 'follow-up', run: () => followUps.raiseDue() },
      { name: 'capacity', run: atMostEvery(REINTEGRATION_PARTNER_DUE_POLL_MS === 0 ? 0 : HOUR_MS, () => capacity.askAgain()) },
      { name: 'quality', run: atMostEvery(24 * HOUR_MS, () => quality.follow()) },
      { name: 'erased persons', run: () => erasures.reduceDue() },
      { name: 'partners without ground', run: queues.unhurried(() => changes.endIneligible()) },
      { name: 'outgrown promises', run: queues.unhurried(() => changes.endOutgrown()) },
      { name: 'new partners', run: queues.unhurried(() => changes.askNewPartners()) },
      { name: 'untold conditions', run: queues.unhurried(() => conditions.tellUntold()) },
      forgetAnswers(dataSource),
    ]);
  }
}
