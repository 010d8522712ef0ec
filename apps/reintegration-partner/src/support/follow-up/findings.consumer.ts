import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { FindingsQuestion } from '@safeguard/contracts';
import type { FindingsAnswer } from '@safeguard/contracts';
import { SupportRequestService } from '../support-request/support-request.service.js';
import { FollowUpService } from './follow-up.service.js';

/** Supplies this service's part of intake's export of all data about a person. */
@Controller()
export class FindingsConsumer {
  constructor(
    private readonly followUps: FollowUpService,
    private readonly requests: SupportRequestService,
  ) {}

  @MessagePattern<string>(FindingsQuestion.type)
  async answer(@Payload() { caseRef, skip }: FindingsQuestion): Promise<FindingsAnswer> {
    const of = caseRef.toLowerCase();
    return { findings: await this.followUps.findings(of, skip), support: await this.requests.onRecord(of, skip) };
  }
}
