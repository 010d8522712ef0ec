import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { EvidenceLetterQuestion } from '@safeguard/contracts';
import type { LetterText } from '@safeguard/contracts';
import { EvidenceLetterService } from './evidence-letter.service.js';

@Controller()
export class EvidenceLetterConsumer {
  constructor(private readonly letters: EvidenceLetterService) {}

  @MessagePattern<string>(EvidenceLetterQuestion.type)
  text(@Payload() { letterId }: EvidenceLetterQuestion): Promise<LetterText> {
    return this.letters.text(letterId.toLowerCase());
  }
}
