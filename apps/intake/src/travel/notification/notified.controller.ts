import { Body, Controller, Get, Header, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { IdentityQuery } from '../../registration/create/planned-return.dto.js';
import { DecisionLetterView } from './letter.dto.js';
import { LetterService } from './letter.service.js';
import { NotifiedAnswerDto, NotifiedDto } from './notified.dto.js';
import { NotifiedService } from './notified.service.js';

@Controller('api/returns/:caseRef')
export class NotifiedController {
  constructor(
    private readonly notifications: NotifiedService,
    private readonly letters: LetterService,
  ) {}

  /**
   * Shows what the person is told about the current decision: its reasons, the objection period, and who receives them. The access is
   * logged with its purpose.
   */
  @Get('letter')
  @Allows('return.read-file')
  @Header('cache-control', 'no-store')
  @ApiOkResponse({ type: DecisionLetterView })
  @ApiProblems('not-found', 'nothing-to-tell', 'invalid-fields')
  letter(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Query() { purpose }: IdentityQuery,
  ): Promise<DecisionLetterView> {
    return this.letters.read(caller, caseRef, purpose);
  }

  /**
   * Records that the person, representative or guardian was notified of the decision. It is always recorded, and the response says whether
   * the objection period (T-08) runs.
   */
  @Post('notified')
  @HttpCode(200)
  @Allows('return.notify')
  @Idempotent()
  @ApiOkResponse({ type: NotifiedAnswerDto })
  @ApiProblems('not-found', 'nothing-to-tell', 'revision-changed', 'invalid-fields')
  notify(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: NotifiedDto,
  ): Promise<NotifiedAnswerDto> {
    return this.notifications.notify(caller, caseRef, revision, dto);
  }
}
