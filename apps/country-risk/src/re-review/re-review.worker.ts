import { Injectable, Logger } from '@nestjs/common';
import type { BeforeApplicationShutdown, OnApplicationBootstrap } from '@nestjs/common';
import { CountryRiskConfig } from '../country-risk.config.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { ReReviewService } from './re-review.service.js';

/** Looks for outdated reviews again and again; a service that was stopped catches up when it starts. */
@Injectable()
export class ReReviewWorker implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly logger = new Logger('ReReview');
  private timer: NodeJS.Timeout | undefined;
  private working: Promise<void> = Promise.resolve();
  private stopped = false;

  constructor(
    private readonly config: CountryRiskConfig,
    private readonly rulebooks: RulebookService,
    private readonly again: ReReviewService,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    await this.rulebooks.adoptShipped({ mayGoBack: this.config.COUNTRY_RISK_RULEBOOK_ROLLBACK === 'true' });
    this.schedule();
  }

  async beforeApplicationShutdown(): Promise<void> {
    this.stopped = true;
    clearTimeout(this.timer);
    await this.working;
  }

  private schedule(): void {
    if (this.stopped) return;
    this.timer = setTimeout(() => {
      this.working = this.sweep().finally(() => {
        this.schedule();
      });
    }, this.config.COUNTRY_RISK_SWEEP_MS);
  }

  private async sweep(): Promise<void> {
    try {
      const done = await this.again.drain(() => this.stopped);
      if (done > 0) this.logger.log({ done }, 'reviews and destinations brought up to date');
    } catch (error) {
      this.logger.warn({ err: error }, 'looking for outdated reviews failed and is tried again');
    }
  }
}
