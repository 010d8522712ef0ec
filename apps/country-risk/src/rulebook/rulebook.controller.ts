import { Controller, Get, Param, Query } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { dayOf } from '@safeguard/contracts';
import { Allows } from '@safeguard/identity';
import { ApiProblems, Clock, Problem } from '@safeguard/platform';
import { rulebookFor } from './compile-rulebook.js';
import type { Rulebook } from './compile-rulebook.js';
import {
  RulebookQuery,
  RulebookVersionListView,
  RulebookView,
  rulebookView,
  RuleListView,
  ruleList,
  RuleSearchQuery,
  RuleView,
  ruleView,
} from './rulebook.dto.js';
import { RulebookService } from './rulebook.service.js';

@ApiTags('rulebook')
@Controller('api/rulebook')
export class RulebookController {
  constructor(
    private readonly rulebooks: RulebookService,
    private readonly clock: Clock,
  ) {}

  /** A rulebook: every safeguard with its conditions and sources, factors, level tables, ages. The one in force, or a named version. */
  @Get()
  @Allows('rulebook.read')
  @ApiOkResponse({ type: RulebookView })
  @ApiProblems('not-found')
  async read(@Query() query: RulebookQuery): Promise<RulebookView> {
    return rulebookView(await this.asked(query), this.dayAsked(query));
  }

  /** Every rulebook that ever judged here, so that an old review can be read beside its rules. */
  @Get('versions')
  @Allows('rulebook.read')
  @ApiOkResponse({ type: RulebookVersionListView })
  async versions(): Promise<RulebookVersionListView> {
    return { items: await this.rulebooks.versions() };
  }

  /** Safeguards and factors, all or those that hold every word of a search. */
  @Get('rules')
  @Allows('rulebook.read')
  @ApiOkResponse({ type: RuleListView })
  @ApiProblems('not-found')
  async rules(@Query() query: RuleSearchQuery): Promise<RuleListView> {
    return ruleList(await this.asked(query), query, this.dayAsked(query));
  }

  /** One safeguard or factor, with its sources in full and everything its conditions look at. */
  @Get('rules/:code')
  @Allows('rulebook.read')
  @ApiOkResponse({ type: RuleView })
  @ApiProblems('not-found')
  async rule(@Param('code') code: string, @Query() query: RulebookQuery): Promise<RuleView> {
    const view = ruleView(await this.asked(query), code, this.dayAsked(query));
    if (view === undefined) throw new Problem('not-found', 404, 'The rulebook has no such rule.');
    return view;
  }

  private dayAsked({ on }: RulebookQuery): string {
    return on ?? dayOf(this.clock.now());
  }

  /** A version known here, or the one in force; whole, or as it is for one State. */
  private async asked({ digest, state }: RulebookQuery): Promise<Rulebook> {
    const whole = await this.rulebooks.read(digest);
    return state === undefined ? whole : { ...rulebookFor(whole, state), digest: whole.digest };
  }
}
