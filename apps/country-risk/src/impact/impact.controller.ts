import { Body, Controller, HttpCode, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import { ChangeImpactService } from './change-impact.service.js';
import { ImpactView, RuleChangeDto } from './impact.dto.js';
import { ImpactService } from './impact.service.js';

@Controller('api/rulebook/impact')
export class ImpactController {
  constructor(
    private readonly impact: ImpactService,
    private readonly counts: ChangeImpactService,
  ) {}

  /**
   * Previews the effect of a changed rule on the open returns, a thousand at a time. Repeat with `after` and add up the counts. Only an
   * audit entry of who tried which rule is stored. A rulebook is activated by deploying it.
   */
  @Post()
  @HttpCode(200)
  @Allows('rulebook.impact')
  @ApiOkResponse({ type: ImpactView })
  @ApiProblems('bad-cursor', 'not-found', 'invalid-fields')
  async of(@CurrentCaller() caller: Caller, @Body() { after, ...change }: RuleChangeDto): Promise<ImpactView> {
    const { changedCases, ...portion } = await this.impact.ofChange(caller, change, after ?? null);
    return { ...portion, ...(await this.counts.ofChanged(changedCases)) };
  }
}
