import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { EarlierFilesReviewDto, ReviewedFilesDto } from './same-person.dto.js';
import { SamePersonService } from './same-person.service.js';

@Controller('api/returns/:caseRef/earlier-files')
export class SamePersonController {
  constructor(private readonly files: SamePersonService) {}

  /**
   * Lets a return proceed although its person has linked cases. A senior officer who did not register the return must confirm the status of
   * each linked case.
   */
  @Post('review')
  @HttpCode(200)
  @Allows('return.review-earlier-files')
  @Idempotent()
  @ApiOkResponse({ type: ReviewedFilesDto })
  @ApiProblems('not-found', 'nothing-held', 'outcomes-not-named', 'separation-of-duties', 'revision-changed', 'invalid-fields')
  review(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: EarlierFilesReviewDto,
  ): Promise<ReviewedFilesDto> {
    return this.files.review(caller, caseRef, revision, dto);
  }
}
