import { Injectable, Logger } from '@nestjs/common';
import type { BeforeApplicationShutdown, OnApplicationBootstrap } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { CountryRiskConfig } from '../country-risk.config.js';
import { ProfileChangeService } from '../country/profile-change.service.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { EmbeddedLoader } from './embedded.loader.js';
import { IndicatorWatchService } from './indicator-watch.service.js';

const EVERY_MS = 6 * HOUR_MS;

/** Looks at the start and every six hours; what ships with the program is taken in before, since a demonstration's values age. */
@Injectable()
export class IndicatorWatchWorker implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly logger = new Logger('IndicatorWatch');
  private timer: NodeJS.Timeout | undefined;
  private working: Promise<void> = Promise.resolve();

  constructor(
    private readonly config: CountryRiskConfig,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileChangeService,
    private readonly embedded: EmbeddedLoader,
    private readonly watch: IndicatorWatchService,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    await this.rulebooks.adoptShipped({ mayGoBack: this.config.COUNTRY_RISK_RULEBOOK_ROLLBACK === 'true' });
    await this.profiles.dropUnconfirmed();
    await this.embedded.takeIn();
    this.begin(this.watch.look());
    this.timer = setInterval(() => {
      this.begin(this.embedded.takeIn().then(() => this.watch.look()));
    }, EVERY_MS);
  }

  async beforeApplicationShutdown(): Promise<void> {
    clearInterval(this.timer);
    await this.working;
  }

  private begin(look: Promise<string[]>): void {
    this.working = look.then(
      (stale) => {
        if (stale.length > 0) this.logger.warn({ stale }, 'indicators without a current edition');
      },
      (error: unknown) => {
        this.logger.warn({ err: error }, 'looking for stale indicators failed and is tried again');
      },
    );
  }
}
