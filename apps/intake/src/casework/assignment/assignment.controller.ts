import { Body, Controller, Get, HttpCode, Param, Post, Put } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { AssignmentDto, AuthoritiesView, CaseHandOverDto, DeputyDto, LeaverAnswerView, LeaverDto } from './assignment.dto.js';
import { AssignmentService } from './assignment.service.js';

@Controller('api/returns')
export class AssignmentController {
  constructor(private readonly assignments: AssignmentService) {}

  /** Names the responsible officer or the team. */
  @Put(':caseRef/assignment')
  @Allows('return.assign')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'revision-changed', 'invalid-fields')
  assign(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: AssignmentDto,
  ): Promise<ActAnswerDto> {
    return this.assignments.assign(caller, caseRef, revision, dto);
  }

  /** Names a deputy for the days of an absence. */
  @Put(':caseRef/deputy')
  @Allows('return.assign')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'revision-changed', 'invalid-fields')
  deputise(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: DeputyDto,
  ): Promise<ActAnswerDto> {
    return this.assignments.deputise(caller, caseRef, revision, dto);
  }

  /** Records that an officer has left, so that no case can be assigned to them. With a successor, their open cases are reassigned. */
  @Post('leavers')
  @HttpCode(200)
  @Allows('account.record-leaver')
  @Idempotent()
  @ApiOkResponse({ type: LeaverAnswerView })
  @ApiProblems('not-found', 'invalid-fields', 'case-ended')
  recordLeaver(@CurrentCaller() caller: Caller, @Body() dto: LeaverDto): Promise<LeaverAnswerView> {
    return this.assignments.recordLeaver(caller, dto);
  }

  /** Lists the other active authorities to which a case can be transferred. */
  @Get('authorities')
  @Allows('return.assign')
  @ApiOkResponse({ type: AuthoritiesView })
  async authorities(@CurrentCaller() caller: Caller): Promise<AuthoritiesView> {
    return { items: await this.assignments.otherAuthorities(caller) };
  }

  /**
   * Transfers the case to another authority, which must reconfirm any approval. Handover notes are transferred too, but other notes are
   * not.
   */
  @Post(':caseRef/hand-over')
  @HttpCode(200)
  @Allows('return.hand-over-case')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-handed-over', 'revision-changed', 'invalid-fields')
  handOver(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: CaseHandOverDto,
  ): Promise<ActAnswerDto> {
    return this.assignments.handOver(caller, caseRef, revision, dto);
  }
}
