import { Controller, Header } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
import { HandoverExtentView, HandoverView } from './handover.dto.js';
import { HandoverService } from './handover.service.js';

@Controller('api/returns/:caseRef/handover')
export class HandoverController {
  constructor(private readonly handovers: HandoverService) {}

  /**
   * Shows name, contact and arrival details to the lead partner, once an approval is valid and the person has consented (CN-02). Each
   * access is logged.
   */
  @Read('', { right: 'handover.read', answer: HandoverView, problems: ['not-leading', 'handover-closed'] })
  @Header('cache-control', 'no-store')
  read(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<HandoverView> {
    return this.handovers.read(caller, caseRef);
  }

  /**
   * Checks whether handover details that were read earlier may still be shown. They may while `extent` is unchanged. The response names no
   * person and is not logged as an access.
   */
  @Read('extent', { right: 'handover.read', answer: HandoverExtentView })
  @Header('cache-control', 'no-store')
  extent(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<HandoverExtentView> {
    return this.handovers.extent(caller, caseRef);
  }
}
