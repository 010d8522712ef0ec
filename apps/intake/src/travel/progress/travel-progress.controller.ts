import { Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
import { TravelProgressView } from './travel-progress.dto.js';
import { TravelProgressService } from './travel-progress.service.js';

@Controller('api/returns/:caseRef/travel')
export class TravelProgressController {
  constructor(private readonly progress: TravelProgressService) {}

  /** Shows who did what from the decision to the follow-ups, who meets the person, and which partners need a call. */
  @Read('', { right: 'return.read', answer: TravelProgressView })
  read(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<TravelProgressView> {
    return this.progress.read(caller, caseRef);
  }
}
