import { Controller, Get, Param, Query } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { OfferedRequestDto, SupportRequestPage, SupportRequestPageDto, WhoseRequestDto } from './support-request.dto.js';
import { SupportRequestService } from './support-request.service.js';

@ApiTags('support requests')
@Controller('api/support-requests')
export class SupportRequestController {
  constructor(private readonly requests: SupportRequestService) {}

  /** Requests offered to the caller's organisation; for an authority and a monitor, the needs with their reasons. */
  @Get()
  @Allows('support-request.read')
  @ApiOkResponse({ type: SupportRequestPage })
  @ApiProblems('bad-cursor')
  list(@CurrentCaller() caller: Caller, @Query() page: SupportRequestPageDto): Promise<SupportRequestPage> {
    return this.requests.list(caller, page);
  }

  @Get(':id')
  @Allows('support-request.read')
  @ApiOkResponse({ type: OfferedRequestDto })
  @ApiProblems('not-found')
  read(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Query() { partnerId }: WhoseRequestDto): Promise<object> {
    return this.requests.read(caller, id, partnerId);
  }
}
