import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { ReviewBasisQuestion } from '@safeguard/contracts';
import type { ReviewBasisAnswer } from '@safeguard/contracts';
import { ReviewBasisService } from './review-basis.service.js';

@Controller()
export class ReviewBasisResponder {
  constructor(private readonly basis: ReviewBasisService) {}

  @MessagePattern<string>(ReviewBasisQuestion.type)
  answer(@Payload() { caseRef, reviewId }: ReviewBasisQuestion): Promise<ReviewBasisAnswer> {
    return this.basis.of(caseRef.toLowerCase(), reviewId);
  }
}
