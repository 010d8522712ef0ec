import { Body, Controller, Get, Header, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { IdentityQuery } from '../../registration/create/planned-return.dto.js';
import { DecisionLetterView } from './letter.dto.js';
import { LetterService } from './letter.service.js';
import { NotifiedAnswerDto, NotifiedDto } from './notified.dto.js';
import { NotifiedService } from './notified.service.js';

@ApiTags('notified')
@Controller('api/returns/:caseRef')
export class NotifiedController {
  constructor(
    private readonly told: NotifiedService,
    private readonly letters: LetterService,
  ) {}

  /** What the person is told of the decision as it stands: why, how long they can object, who receives them; recorded with its purpose. */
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

  /** The person and those who stand by were told of the decision. It is recorded in any case; the answer says whether T-08 runs. */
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
    return this.told.notify(caller, caseRef, revision, dto);
  }
}
