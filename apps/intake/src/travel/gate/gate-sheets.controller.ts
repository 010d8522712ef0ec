import { Controller, Get, Header, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { GateSheets } from './gate-sheets.service.js';
import { GateSheetsCancellationView, GateSheetsView } from './gate.dto.js';

@Controller('api/returns/:caseRef/gate-sheets')
export class GateSheetsController {
  constructor(private readonly sheets: GateSheets) {}

  /** Lists the links for the escort's sheet. Holding a link does not clear a departure: every check runs the guards again. */
  @Get()
  @Allows('return.gate-check')
  @Header('cache-control', 'no-store')
  @ApiOkResponse({ type: GateSheetsView })
  @ApiProblems('not-found', 'not-submitted')
  list(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<GateSheetsView> {
    return this.sheets.of(caller, caseRef);
  }

  /** Cancels all sheets printed so far for this return. The list then gives new links. */
  @Post('cancellation')
  @Allows('return.gate-check')
  @Idempotent()
  @ApiCreatedResponse({ type: GateSheetsCancellationView })
  @ApiProblems('not-found', 'not-submitted', 'case-ended')
  cancel(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<GateSheetsCancellationView> {
    return this.sheets.cancel(caller, caseRef);
  }
}
