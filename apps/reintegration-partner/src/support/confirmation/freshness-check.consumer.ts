import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { SupportStandingQuestion } from '@safeguard/contracts';
import type { SupportStandingAnswer } from '@safeguard/contracts';
import { FreshnessCheckService } from './freshness-check.service.js';

@Controller()
export class FreshnessCheckConsumer {
  constructor(private readonly freshness: FreshnessCheckService) {}

  @MessagePattern<string>(SupportStandingQuestion.type)
  answer(@Payload() question: SupportStandingQuestion): Promise<SupportStandingAnswer> {
    return this.freshness.answer(question);
  }
}
