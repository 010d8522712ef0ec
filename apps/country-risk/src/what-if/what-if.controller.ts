import { Body, Controller, HttpCode, Post } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import { judgedView } from '../review/review.dto.js';
import { rulebookFor } from '../rulebook/compile-rulebook.js';
import { decisiveAnswers } from '../ways/decisive-answers.js';
import { betweenOthers } from '../ways/between-others.service.js';
import { returnWays } from '../ways/return-ways.js';
import { waysView } from '../ways/ways.dto.js';
import { supposedPlace } from './supposed-place.js';
import { WhatIfDto, WhatIfView } from './what-if.dto.js';
import { WhatIfService } from './what-if.service.js';

@ApiTags('risk reviews')
@Controller('api/risk-reviews/what-if')
export class WhatIfController {
  constructor(private readonly suppositions: WhatIfService) {}

  /** Reviews facts that are only supposed. No case, no review and no message comes of it: nobody can be approved by one. */
  @Post()
  @HttpCode(200)
  @Allows('risk-review.what-if')
  @ApiOkResponse({ type: WhatIfView })
  @ApiProblems('invalid-fields')
  async review(@CurrentCaller() caller: Caller, @Body() dto: WhatIfDto): Promise<WhatIfView> {
    const { facts } = dto;
    const [evidence, persons] = [dto.evidence ?? [], dto.persons ?? []]; // null says as much as nothing
    const { country, region } = supposedPlace(dto);
    const place = {
      ...(country === null ? {} : { destinationCountry: country }),
      ...(region === null ? {} : { destinationRegion: region }),
    };
    const known = { ...place, ...facts };
    const state = dto.state ?? this.suppositions.stateOf(caller);
    const ofState = state === undefined ? {} : { state };
    const stated = { facts: known, evidence, persons, travelWindow: dto.travelWindow ?? null, ...ofState };
    const supposition = { reviewCase: stated, country, region, isRegionOfFacts: dto.destinationRegion == null };
    const { reviewCase, judgement, verdict } = await this.suppositions.review(caller, supposition);
    const { destination, rulebook, today, profileVersion } = judgement;
    const { review, outcomeDigest } = verdict;
    const of = { review: reviewCase, destination, rulebook: rulebookFor(rulebook, reviewCase.state), today };
    return {
      ...judgedView({ review, reviewCase, destination, rulebook, at: { country, region, profileVersion }, day: today }),
      outcomeDigest,
      endsOn: review.endsOn,
      ways: waysView(await betweenOthers(returnWays(of)), await betweenOthers(decisiveAnswers(of))),
    };
  }
}
