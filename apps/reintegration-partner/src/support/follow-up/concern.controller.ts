import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { KeptInOutage } from '@safeguard/messaging';
import { CaseRef } from '@safeguard/platform';
import { Action } from '@safeguard/routes';
import { ConcernDto, ConcernView } from './concern.dto.js';
import { ConcernService } from './concern.service.js';

@Controller('api/returns/:caseRef/concern')
export class ConcernController {
  constructor(private readonly concerns: ConcernService) {}

  /** Reports that the person is not safe, during or after the journey. A critical alert is raised at once. */
  @Action('', { right: 'concern.raise', answer: ConcernView })
  @KeptInOutage({ body: ConcernDto })
  raise(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: ConcernDto): Promise<ConcernView> {
    return this.concerns.raise(caller, caseRef, dto);
  }
}
