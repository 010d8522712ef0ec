import { Controller, Get } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows } from '@safeguard/identity';
import { FeedStateService } from './feed-state.service.js';
import { CountryFeedListView, feedView } from './feed.dto.js';

@Controller('api/country-feeds')
export class CountryFeedController {
  constructor(private readonly states: FeedStateService) {}

  /** The status of each scheduled feed, and what waits for an analyst. */
  @Get()
  @Allows('indicator.import')
  @ApiOkResponse({ type: CountryFeedListView })
  async list(): Promise<CountryFeedListView> {
    return { items: (await this.states.statuses()).map(feedView) };
  }
}
