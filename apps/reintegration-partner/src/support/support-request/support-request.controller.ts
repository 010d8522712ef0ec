import { Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { SendingService } from './sending.service.js';
import {
  CasesInDoubtDto,
  OfferedRequestDto,
  SentRequestDto,
  SupportRequestPage,
  SupportRequestPageDto,
  WhoseRequestDto,
} from './support-request.dto.js';
import { SupportRequestService } from './support-request.service.js';

@Controller('api/support-requests')
export class SupportRequestController {
  constructor(
    private readonly requests: SupportRequestService,
    private readonly sending: SendingService,
  ) {}

  /** Lists the requests offered to the caller's organisation. An authority or monitor gets the needs with their reasons instead. */
  @Get()
  @Allows('support-request.read')
  @ApiOkResponse({ type: SupportRequestPage })
  @ApiProblems('bad-cursor')
  list(@CurrentCaller() caller: Caller, @Query() page: SupportRequestPageDto): Promise<SupportRequestPage> {
    return this.requests.list(caller, page);
  }

  /** Lists your authority's returns in which a partner must reconfirm its support. It is empty for other roles. */
  @Get('in-doubt')
  @Allows('support-request.read')
  @ApiOkResponse({ type: CasesInDoubtDto })
  async inDoubt(@CurrentCaller() caller: Caller): Promise<CasesInDoubtDto> {
    return { caseRefs: await this.requests.inDoubt(caller) };
  }

  /** Returns a request. A partner that passes an earlier id gets the current amendment, which has a different `supportRequestId`. */
  @Get(':id')
  @Allows('support-request.read')
  @ApiOkResponse({ type: OfferedRequestDto })
  @ApiProblems('not-found')
  read(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Query() { partnerId }: WhoseRequestDto): Promise<object> {
    return this.requests.read(caller, id, partnerId);
  }

  /** Sends a provisional request, or the changes that are waiting to be announced, to the partners now. */
  @Post(':id/send')
  @HttpCode(200)
  @Allows('support-request.send')
  @Idempotent()
  @ApiOkResponse({ type: SentRequestDto })
  @ApiProblems('not-found', 'request-closed', 'request-paused')
  send(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<SentRequestDto> {
    return this.sending.sendNow(caller, id);
  }
}
