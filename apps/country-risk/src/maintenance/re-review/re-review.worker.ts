import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { CountryRiskConfig } from '../../country-risk.config.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { ReReviewService } from './re-review.service.js';
import { StateChangeService } from './state-change.service.js';

/** Polls for outdated reviews. A service that was stopped catches up when it starts. */
@Injectable()
export class ReReviewWorker extends DueTasks {
  constructor(
    private readonly config: CountryRiskConfig,
    private readonly rulebooks: RulebookService,
    private readonly stateChanges: StateChangeService,
    reReviews: ReReviewService,
  ) {
    super(config.COUNTRY_RISK_SWEEP_MS, [
      {
        id: 'outdated reviews',
        description: 'Reviews returns again after country data or the rulebook changed.',
        run: (portions) => reReviews.round(portions, () => this.stopped),
      },
      {
        id: 'changed states',
        every: '1h',
        description: 'Applies an authority’s State to returns that a replica with older settings has reviewed.',
        run: () => stateChanges.apply(),
      },
    ]);
  }

  override async onApplicationBootstrap(): Promise<void> {
    await this.rulebooks.adoptShipped({ mayGoBack: this.config.COUNTRY_RISK_RULEBOOK_ROLLBACK === 'true' });
    await this.stateChanges.apply();
    await super.onApplicationBootstrap();
  }
}
