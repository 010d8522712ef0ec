import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { CountryRiskConfig } from '../../country-risk.config.js';
import { FeedFetchService } from './feed-fetch.service.js';
import { FeedStateService } from './feed-state.service.js';

/** Fetches one due feed at a time. A shutdown aborts the download and leaves the feed due. */
@Injectable()
export class FeedWorker extends DueTasks {
  private readonly stopping: AbortController;

  constructor(
    config: CountryRiskConfig,
    fetches: FeedFetchService,
    private readonly states: FeedStateService,
  ) {
    const stopping = new AbortController();
    const run = async (): Promise<number> => {
      await states.clearApplied();
      return (await fetches.fetchNext(stopping.signal)) ? 1 : 0;
    };
    super(config.COUNTRY_RISK_FEED_POLL_MS, [{ id: 'country feeds', description: 'Fetches the next country feed that is due.', run }]);
    this.stopping = stopping;
  }

  override async onApplicationBootstrap(): Promise<void> {
    await this.states.prepare();
    await super.onApplicationBootstrap();
  }

  override async onModuleDestroy(): Promise<void> {
    this.stopping.abort();
    await super.onModuleDestroy();
  }
}
