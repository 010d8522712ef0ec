import { Controller, Get, Header, Param } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { HandoverExtentView, HandoverView } from './handover.dto.js';
import { HandoverService } from './handover.service.js';

@Controller('api/returns/:caseRef/handover')
export class HandoverController {
  constructor(private readonly handovers: HandoverService) {}

  /**
   * Shows name, contact and arrival details to the lead partner, once an approval is valid and the person has consented (CN-02). Each
   * access is logged.
   */
  @Get()
  @Header('cache-control', 'no-store')
  @Allows('handover.read')
  @ApiOkResponse({ type: HandoverView })
  @ApiProblems('not-found', 'not-leading', 'handover-closed')
  read(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<HandoverView> {
    return this.handovers.read(caller, caseRef);
  }

  /**
   * Checks whether a handover that was read may still be shown, which is the case while `extent` is unchanged. The response names no person
   * and is not logged as an access.
   */
  @Get('extent')
  @Header('cache-control', 'no-store')
  @Allows('handover.read')
  @ApiOkResponse({ type: HandoverExtentView })
  @ApiProblems('not-found')
  extent(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<HandoverExtentView> {
    return this.handovers.extent(caller, caseRef);
  }
}
