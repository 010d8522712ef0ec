import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { SupportStandingQuestion } from '@safeguard/contracts';
import type { SupportStandingAnswer } from '@safeguard/contracts';
import { StandingService } from './freshness-check.service.js';

@Controller()
export class StandingConsumer {
  constructor(private readonly standing: StandingService) {}

  @MessagePattern<string>(SupportStandingQuestion.type)
  answer(@Payload() question: SupportStandingQuestion): Promise<SupportStandingAnswer> {
    return this.standing.answer(question);
  }
}
