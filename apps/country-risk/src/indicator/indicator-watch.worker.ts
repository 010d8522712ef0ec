import { Injectable, Logger } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { atMostEvery, DueTasks } from '@safeguard/platform';
import { CountryRiskConfig } from '../country-risk.config.js';
import { ProfileChangeService } from '../country/profile-change.service.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { EmbeddedLoader } from './embedded.loader.js';
import { IndicatorWatchService } from './indicator-watch.service.js';

const EVERY_MS = 1_000;
const REST_MS = 6 * HOUR_MS;

/** Checks for stale indicators after the start and every six hours. It loads the shipped data first, since a demonstration's values age. */
@Injectable()
export class IndicatorWatchWorker extends DueTasks {
  constructor(
    private readonly config: CountryRiskConfig,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileChangeService,
    private readonly embedded: EmbeddedLoader,
    watch: IndicatorWatchService,
  ) {
    const logger = new Logger('IndicatorWatch');
    let isFirstCheck = true;
    const check = async (): Promise<number> => {
      if (!isFirstCheck) await embedded.takeIn();
      isFirstCheck = false;
      const stale = await watch.look();
      if (stale.length > 0) logger.warn({ stale }, 'indicators without a current edition');
      return 0;
    };
    super(EVERY_MS, [{ name: 'stale indicators', run: atMostEvery(REST_MS, check) }]);
  }

  override async onApplicationBootstrap(): Promise<void> {
    await this.rulebooks.adoptShipped({ mayGoBack: this.config.COUNTRY_RISK_RULEBOOK_ROLLBACK === 'true' });
    await this.profiles.dropUnconfirmed();
    await this.embedded.takeIn();
    await super.onApplicationBootstrap();
  }
}
