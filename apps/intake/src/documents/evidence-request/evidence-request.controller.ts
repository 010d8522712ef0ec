import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { AskedEvidenceDto, AskEvidenceDto, EvidenceRequestsView } from './evidence-request.dto.js';
import { EvidenceRequestList } from './evidence-request-list.service.js';
import { EvidenceRequestService } from './evidence-request.service.js';

/** Requests evidence from a physician, lawyer, counsellor or prosecutor through a signed link (docs/concepts/evidence.md). */
@Controller('api/returns/:caseRef/evidence-requests')
export class EvidenceRequestController {
  constructor(
    private readonly requests: EvidenceRequestService,
    private readonly requestList: EvidenceRequestList,
  ) {}

  /** Requests an evidence record. The link is sent only to the issuer's address. */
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

  /** Lists the evidence requests with their status, newest first. */
  @Get()
  @Allows('return.read')
  @ApiOkResponse({ type: EvidenceRequestsView })
  @ApiProblems('not-found')
  async list(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<EvidenceRequestsView> {
    return { items: await this.requestList.list(caller, caseRef) };
  }

  /** Sends a reminder with a new link, which replaces the previous one. */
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

  /** Cancels a request that is no longer needed. Its link stops working. */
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
