import { Injectable } from '@nestjs/common';
import { QueueDepth } from '@safeguard/messaging';
import { DueTasks } from '@safeguard/platform';
import { ReintegrationPartnerConfig } from '../reintegration-partner.config.js';
import { EarlierConditionsService } from './earlier-conditions.service.js';
import { EarlierFundingService } from './earlier-funding.service.js';

@Injectable()
export class UpgradesWorker extends DueTasks {
  constructor(
    conditions: EarlierConditionsService,
    earlierFunding: EarlierFundingService,
    queues: QueueDepth,
    { REINTEGRATION_PARTNER_DUE_POLL_MS }: ReintegrationPartnerConfig,
  ) {
    super(REINTEGRATION_PARTNER_DUE_POLL_MS, [
      {
        id: 'untold conditions',
        description: 'Publishes confirmation conditions that an earlier release stored.',
        run: queues.throttled(() => conditions.publishMissing()),
      },
      {
        id: 'untold funding terms',
        description: 'Publishes funding terms that an earlier release stored.',
        run: queues.throttled(() => earlierFunding.publishMissing()),
      },
    ]);
  }
}
