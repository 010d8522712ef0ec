import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { LetterQuestion } from '@safeguard/contracts';
import type { LetterText } from '@safeguard/contracts';
import { LetterService } from './letter.service.js';

@Controller()
export class LetterConsumer {
  constructor(private readonly letters: LetterService) {}

  @MessagePattern<string>(LetterQuestion.type)
  text(@Payload() { letterId }: LetterQuestion): Promise<LetterText> {
    return this.letters.text(letterId.toLowerCase());
  }
}
