import { Controller, Header } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { GateSheets } from './gate-sheets.service.js';
import { GateSheetsCancellationView, GateSheetsView } from './gate.dto.js';

@Controller('api/returns/:caseRef/gate-sheets')
export class GateSheetsController {
  constructor(private readonly sheets: GateSheets) {}

  /** Lists the links for the escort's sheet. Holding a link does not clear a departure: every check runs the guards again. */
  @Read('', { right: 'return.gate-check', answer: GateSheetsView, problems: ['not-submitted'] })
  @Header('cache-control', 'no-store')
  list(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<GateSheetsView> {
    return this.sheets.of(caller, caseRef);
  }

  /** Cancels all sheets printed so far for this return. The list then gives new links. */
  @Action('cancellation', { right: 'return.gate-check', answer: GateSheetsCancellationView, problems: ['not-submitted', 'case-ended'] })
  cancel(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<GateSheetsCancellationView> {
    return this.sheets.cancel(caller, caseRef);
  }
}
