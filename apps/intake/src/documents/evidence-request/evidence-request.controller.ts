import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { AskedEvidenceDto, AskEvidenceDto, EvidenceRequestsView } from './evidence-request.dto.js';
import { EvidenceRequestList } from './evidence-request-list.service.js';
import { EvidenceRequestService } from './evidence-request.service.js';

/** Evidence by request: a signed link for a physician, lawyer, counsellor or prosecutor (docs/concepts/evidence.md). */
@ApiTags('evidence')
@Controller('api/returns/:caseRef/evidence-requests')
export class EvidenceRequestController {
  constructor(
    private readonly requests: EvidenceRequestService,
    private readonly onRecord: EvidenceRequestList,
  ) {}

  /** Asks for a record: the link goes to the issuer's address and to nobody else. */
  @Post()
  @Allows('return.ask-evidence')
  @Idempotent()
  @ApiCreatedResponse({ type: AskedEvidenceDto })
  @ApiProblems('not-found', 'not-submitted', 'case-ended', 'origin-not-consented', 'asylum-open', 'invalid-fields', 'standing-unknown')
  ask(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: AskEvidenceDto,
  ): Promise<AskedEvidenceDto> {
    return this.requests.ask(caller, caseRef, dto);
  }

  /** What was asked for, newest first, and how it stands. */
  @Get()
  @Allows('return.read')
  @ApiOkResponse({ type: EvidenceRequestsView })
  @ApiProblems('not-found')
  async list(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<EvidenceRequestsView> {
    return { items: await this.onRecord.of(caller, caseRef) };
  }

  /** Asks again: sends a new link, which works instead of the one before. */
  @Post(':requestId/reminder')
  @HttpCode(200)
  @Allows('return.ask-evidence')
  @Idempotent()
  @ApiOkResponse({ type: AskedEvidenceDto })
  @ApiProblems('not-found', 'request-over', 'request-outdated', 'origin-not-consented', 'asylum-open')
  remind(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Param('requestId', UuidPipe) requestId: string,
  ): Promise<AskedEvidenceDto> {
    return this.requests.remind(caller, caseRef, requestId);
  }

  /** The record is not needed any more: its link does nothing from now on. */
  @Post(':requestId/end')
  @HttpCode(200)
  @Allows('return.ask-evidence')
  @Idempotent()
  @ApiOkResponse({ description: 'requestId' })
  @ApiProblems('not-found', 'request-over')
  end(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Param('requestId', UuidPipe) requestId: string,
  ): Promise<{ readonly requestId: string }> {
    return this.requests.end(caller, caseRef, requestId);
  }
}
