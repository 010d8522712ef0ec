import { Controller, Header, Query, StreamableFile } from '@nestjs/common';
import { ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import { caseNumberOf } from '@safeguard/contracts';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
import { writeZip } from '@safeguard/uploads';
import { CompleteDecisionView, DecisionRecordQuery } from './decision-record.dto.js';
import { DecisionRecordService } from './decision-record.service.js';

@Controller('api/returns/:caseRef')
export class DecisionRecordController {
  constructor(private readonly records: DecisionRecordService) {}

  /** Lists the approvals and refusals that have a decision document and record, newest first. */
  @Read('decision-records', { right: 'return.decision-document', answer: [CompleteDecisionView] })
  list(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<CompleteDecisionView[]> {
    return this.records.list(caller, caseRef);
  }

  /**
   * Downloads one decision with its basis and proofs, which `return-safeguard verify` checks offline. A monitor gets no identity or free
   * text.
   */
  @Read('decision-record', {
    right: 'return.decision-record',
    problems: ['nothing-to-tell', 'entry-not-logged', 'identity-unreadable', 'service-unavailable'],
  })
  @Header('cache-control', 'no-store')
  @ApiProduces('application/zip')
  @ApiOkResponse({ description: 'The decision record', schema: { type: 'string', format: 'binary' } })
  async download(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Query() query: DecisionRecordQuery,
  ): Promise<StreamableFile> {
    const files = await this.records.of(caller, caseRef, query);
    const disposition = `attachment; filename="decision-${caseNumberOf(caseRef)}.zip"`;
    return new StreamableFile(await writeZip(files), { type: 'application/zip', disposition });
  }
}
