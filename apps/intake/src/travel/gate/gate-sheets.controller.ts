import { Controller, Get, Header, Param } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { GateSheets } from './gate-sheets.service.js';
import { GateSheetsView } from './gate.dto.js';

@ApiTags('departure')
@Controller('api/returns/:caseRef/gate-sheets')
export class GateSheetsController {
  constructor(private readonly sheets: GateSheets) {}

  /** The links for the escort's sheet. A link alone clears nothing: every check runs the guards again. */
  @Get()
  @Allows('return.gate-check')
  @Header('cache-control', 'no-store')
  @ApiOkResponse({ type: GateSheetsView })
  @ApiProblems('not-found', 'not-submitted')
  list(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<GateSheetsView> {
    return this.sheets.of(caller, caseRef);
  }
}
