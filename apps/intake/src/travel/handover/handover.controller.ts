import { Controller, Get, Header, Param } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { HandoverExtentView, HandoverView } from './handover.dto.js';
import { HandoverService } from './handover.service.js';

@ApiTags('handover')
@Controller('api/returns/:caseRef/handover')
export class HandoverController {
  constructor(private readonly handovers: HandoverService) {}

  /** Name, contact and arrival for the partner who leads, once an approval stands and the person agreed (CN-02). Each access is recorded. */
  @Get()
  @Header('cache-control', 'no-store')
  @Allows('handover.read')
  @ApiOkResponse({ type: HandoverView })
  @ApiProblems('not-found', 'not-leading', 'handover-closed')
  read(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<HandoverView> {
    return this.handovers.read(caller, caseRef);
  }

  /** Whether a handover that was read may still be shown: as long as `extent` is the same. Names nobody, and is not recorded as an access. */
  @Get('extent')
  @Header('cache-control', 'no-store')
  @Allows('handover.read')
  @ApiOkResponse({ type: HandoverExtentView })
  @ApiProblems('not-found')
  extent(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<HandoverExtentView> {
    return this.handovers.extent(caller, caseRef);
  }
}
