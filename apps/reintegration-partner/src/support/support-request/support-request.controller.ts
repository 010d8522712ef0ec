import { Controller, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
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
  @Read('', { right: 'support-request.read', answer: SupportRequestPage, problems: ['bad-cursor'] })
  list(@CurrentCaller() caller: Caller, @Query() page: SupportRequestPageDto): Promise<SupportRequestPage> {
    return this.requests.list(caller, page);
  }

  /** Lists your authority's returns in which a partner must reconfirm its support. It is empty for other roles. */
  @Read('in-doubt', { right: 'support-request.read', answer: CasesInDoubtDto })
  async inDoubt(@CurrentCaller() caller: Caller): Promise<CasesInDoubtDto> {
    return { caseRefs: await this.requests.inDoubt(caller) };
  }

  /** Returns a request. A partner that passes an earlier id gets the current amendment, which has a different `supportRequestId`. */
  @Read(':id', { right: 'support-request.read', answer: OfferedRequestDto })
  read(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Query() { partnerId }: WhoseRequestDto): Promise<object> {
    return this.requests.read(caller, id, partnerId);
  }

  /** Sends a provisional request, or the changes that are waiting to be announced, to the partners now. */
  @Action(':id/send', {
    right: 'support-request.send',
    status: 200,
    answer: SentRequestDto,
    problems: ['request-closed', 'request-paused'],
  })
  send(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<SentRequestDto> {
    return this.sending.sendNow(caller, id);
  }
}
