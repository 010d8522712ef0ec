import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { CountryRiskConfig } from '../country-risk.config.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { ReReviewService } from './re-review.service.js';

/** Looks for outdated reviews again and again; a service that was stopped catches up when it starts. */
@Injectable()
export class ReReviewWorker extends DueTasks {
  constructor(
    private readonly config: CountryRiskConfig,
    private readonly rulebooks: RulebookService,
    again: ReReviewService,
  ) {
    super(config.COUNTRY_RISK_SWEEP_MS, [{ name: 'outdated reviews', run: (portions) => again.round(portions, () => this.stopped) }]);
  }

  override async onApplicationBootstrap(): Promise<void> {
    await this.rulebooks.adoptShipped({ mayGoBack: this.config.COUNTRY_RISK_RULEBOOK_ROLLBACK === 'true' });
    await super.onApplicationBootstrap();
  }
}
