import { Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { SendingService } from './sending.service.js';
import { OfferedRequestDto, SentRequestDto, SupportRequestPage, SupportRequestPageDto, WhoseRequestDto } from './support-request.dto.js';
import { SupportRequestService } from './support-request.service.js';

@ApiTags('support requests')
@Controller('api/support-requests')
export class SupportRequestController {
  constructor(
    private readonly requests: SupportRequestService,
    private readonly sending: SendingService,
  ) {}

  /** Requests offered to the caller's organisation; for an authority and a monitor, the needs with their reasons. */
  @Get()
  @Allows('support-request.read')
  @ApiOkResponse({ type: SupportRequestPage })
  @ApiProblems('bad-cursor')
  list(@CurrentCaller() caller: Caller, @Query() page: SupportRequestPageDto): Promise<SupportRequestPage> {
    return this.requests.list(caller, page);
  }

  /** A partner that names an earlier id gets the current amendment, with its own `supportRequestId`. */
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
