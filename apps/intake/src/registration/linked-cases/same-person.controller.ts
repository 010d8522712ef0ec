import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, IfMatch } from '@safeguard/platform';
import { Action } from '@safeguard/routes';
import { EarlierFilesReviewDto, ReviewedFilesDto } from './same-person.dto.js';
import { SamePersonService } from './same-person.service.js';

@Controller('api/returns/:caseRef/earlier-files')
export class SamePersonController {
  constructor(private readonly files: SamePersonService) {}

  /**
   * Lets a return proceed although its person has linked cases. A senior officer who did not register the return must confirm the status of
   * each linked case.
   */
  @Action('review', {
    right: 'return.review-earlier-files',
    status: 200,
    answer: ReviewedFilesDto,
    problems: ['nothing-held', 'outcomes-not-named', 'separation-of-duties'],
  })
  review(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: EarlierFilesReviewDto,
  ): Promise<ReviewedFilesDto> {
    return this.files.review(caller, caseRef, revision, dto);
  }
}
