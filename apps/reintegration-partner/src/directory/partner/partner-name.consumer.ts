import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { PartnerNameQuestion } from '@safeguard/contracts';
import type { PartnerNameAnswer } from '@safeguard/contracts';
import { PartnerService } from './partner.service.js';

/** Supplies partner details for intake's letters to the persons concerned, and to a partner that is asked for an evidence record. */
@Controller()
export class PartnerNameConsumer {
  constructor(private readonly partners: PartnerService) {}

  @MessagePattern<string>(PartnerNameQuestion.type)
  answer(@Payload() question: PartnerNameQuestion): Promise<PartnerNameAnswer> {
    return this.partners.forLetter(question);
  }
}
