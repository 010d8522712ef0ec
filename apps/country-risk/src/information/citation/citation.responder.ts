import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { CitationQuestion } from '@safeguard/contracts';
import type { CitationAnswer } from '@safeguard/contracts';
import { CitationService } from './citation.service.js';

@Controller()
export class CitationResponder {
  constructor(private readonly citations: CitationService) {}

  /** Gives intake the quotation and the sources that an assessment freezes. */
  @MessagePattern<string>(CitationQuestion.type)
  answer(@Payload() question: CitationQuestion): Promise<CitationAnswer> {
    return this.citations.find(question);
  }
}
