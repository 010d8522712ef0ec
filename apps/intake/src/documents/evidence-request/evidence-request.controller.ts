import { Body, Controller } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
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
  @Action('', {
    right: 'return.ask-evidence',
    answer: AskedEvidenceDto,
    problems: ['not-submitted', 'case-ended', 'origin-not-consented', 'asylum-open', 'standing-unknown'],
  })
  ask(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: AskEvidenceDto): Promise<AskedEvidenceDto> {
    return this.requests.ask(caller, caseRef, dto);
  }

  /** Lists the evidence requests with their status, newest first. */
  @Read('', { right: 'return.read', answer: EvidenceRequestsView })
  list(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<EvidenceRequestsView> {
    return this.requestList.list(caller, caseRef);
  }

  /** Sends a reminder with a new link, which replaces the previous one. For a filed interview, the link allows a correction. */
  @Action(':requestId/reminder', {
    right: 'return.ask-evidence',
    status: 200,
    answer: AskedEvidenceDto,
    problems: ['request-over', 'request-outdated', 'origin-not-consented', 'asylum-open'],
  })
  remind(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @UuidParam('requestId') requestId: string,
  ): Promise<AskedEvidenceDto> {
    return this.requests.remind(caller, caseRef, requestId);
  }

  /** Cancels a request that is no longer needed. Its link stops working. */
  @Action(':requestId/end', { right: 'return.ask-evidence', status: 200, problems: ['request-over'] })
  @ApiOkResponse({ description: 'requestId' })
  end(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @UuidParam('requestId') requestId: string,
  ): Promise<{ readonly requestId: string }> {
    return this.requests.end(caller, caseRef, requestId);
  }
}
