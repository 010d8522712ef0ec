import { Body, Controller, Query } from '@nestjs/common';
import { ApiAcceptedResponse } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { ErasurePage, ErasureQuery, ErasureRequestDto, ErasureView, HoldGroundsView, LegalHoldDto, LegalHoldView } from './erasure.dto.js';
import { ErasureRequestService } from './erasure-request.service.js';

/** The retention queue of the data protection officer (docs/concepts/data-protection.md). */
@Controller('api')
export class ErasureController {
  constructor(private readonly erasures: ErasureRequestService) {}

  /** Lists what was erased and when, newest first, and the cases that are kept beyond their retention period. */
  @Read('erasures', { right: 'erasure.read', answer: ErasurePage, problems: ['bad-cursor'] })
  list(@CurrentCaller() caller: Caller, @Query() query: ErasureQuery): Promise<ErasurePage> {
    return this.erasures.list(caller, query);
  }

  /**
   * Erases all persons of a closed case, or one of them, before the retention period ends. A person who was removed from a case can be
   * erased at any time. The erasure completes within seconds, and the list of erasures shows when.
   */
  @Action('returns/:caseRef/erasure', { right: 'erasure.request', status: 202, problems: ['not-closed', 'already-erased', 'file-held'] })
  @ApiAcceptedResponse({ description: 'erasureId' })
  request(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Body() dto: ErasureRequestDto,
  ): Promise<{ readonly erasureId: string }> {
    return this.erasures.request(caller, caseRef, dto);
  }

  /** Returns whether the case is under a legal hold, and on which grounds. */
  @Read('returns/:caseRef/legal-hold', { right: 'erasure.hold', answer: HoldGroundsView })
  legalHold(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<HoldGroundsView> {
    return this.erasures.legalHold(caller, caseRef);
  }

  /**
   * Places or releases a legal hold. Use it for a claim or proceeding that the case's facts do not show, such as one after the case has
   * ended.
   */
  @Action('returns/:caseRef/legal-hold', {
    right: 'erasure.hold',
    status: 200,
    answer: LegalHoldView,
    problems: ['not-submitted', 'already-erased', 'revision-changed', 'revision-required'],
  })
  setLegalHold(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: LegalHoldDto): Promise<LegalHoldView> {
    return this.erasures.setLegalHold(caller, caseRef, dto);
  }

  /** Confirms that an erasure was carried out, including in the key store's backups. */
  @Action('erasures/:erasureId/confirmation', { right: 'erasure.confirm', status: 200, answer: ErasureView, problems: ['not-erased'] })
  confirm(@CurrentCaller() caller: Caller, @UuidParam('erasureId') erasureId: string): Promise<ErasureView> {
    return this.erasures.confirm(caller, erasureId);
  }
}
