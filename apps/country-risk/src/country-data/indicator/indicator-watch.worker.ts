import { Injectable, Logger } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { CountryRiskConfig } from '../../country-risk.config.js';
import { ProfileChangeService } from '../../country/profile-change.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { EmbeddedLoader } from './embedded.loader.js';
import { IndicatorWatchService } from './indicator-watch.service.js';
import { SecondAnalystAlerts } from './second-analyst-alerts.service.js';

/** Checks for stale indicators after the start and every six hours. It loads the shipped data first, since a demonstration's values age. */
@Injectable()
export class IndicatorWatchWorker extends DueTasks {
  constructor(
    private readonly config: CountryRiskConfig,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileChangeService,
    private readonly embedded: EmbeddedLoader,
    watch: IndicatorWatchService,
    secondAnalyst: SecondAnalystAlerts,
  ) {
    const logger = new Logger('IndicatorWatch');
    let isFirstCheck = true;
    const check = async (): Promise<number> => {
      if (!isFirstCheck) await embedded.load();
      isFirstCheck = false;
      const stale = await watch.check();
      if (stale.length > 0) logger.warn({ stale }, 'indicators without a current edition');
      return 0;
    };
    super('1s', [
      { id: 'stale indicators', every: '6h', description: 'Alerts analysts to indicators without a current edition.', run: check },
      {
        id: 'second analyst',
        every: '1m',
        description: 'Alerts analysts to changes that await a second analyst.',
        run: () => secondAnalyst.update(),
      },
    ]);
  }

  override async onApplicationBootstrap(): Promise<void> {
    await this.rulebooks.adoptShipped({ mayGoBack: this.config.COUNTRY_RISK_RULEBOOK_ROLLBACK === 'true' });
    await this.profiles.dropUnconfirmed();
    await this.embedded.load();
    await super.onApplicationBootstrap();
  }
}
