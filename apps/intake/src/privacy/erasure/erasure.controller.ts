import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiAcceptedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ErasurePage, ErasureQuery, ErasureRequestDto, ErasureView, HoldGroundsView, LegalHoldDto, LegalHoldView } from './erasure.dto.js';
import { ErasureRequestService } from './erasure-request.service.js';

/** The retention queue of the data protection officer (docs/concepts/data-protection.md). */
@Controller('api')
export class ErasureController {
  constructor(private readonly erasures: ErasureRequestService) {}

  /** Lists what was erased and when, newest first, and the cases that are kept beyond their retention period. */
  @Get('erasures')
  @Allows('erasure.read')
  @ApiOkResponse({ type: ErasurePage })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() query: ErasureQuery): Promise<ErasurePage> {
    return this.erasures.list(caller, query);
  }

  /**
   * Erases all persons of a closed case, or one of them, before the retention period ends. A person who was removed from a case can be
   * erased at any time. The erasure completes within seconds, and the list of erasures shows when.
   */
  @Post('returns/:caseRef/erasure')
  @HttpCode(202)
  @Allows('erasure.request')
  @Idempotent()
  @ApiAcceptedResponse({ description: 'erasureId' })
  @ApiProblems('not-found', 'not-closed', 'already-erased', 'file-held', 'invalid-fields')
  request(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: ErasureRequestDto,
  ): Promise<{ readonly erasureId: string }> {
    return this.erasures.request(caller, caseRef, dto);
  }

  /** Returns whether the case is under a legal hold, and on which grounds. */
  @Get('returns/:caseRef/legal-hold')
  @Allows('erasure.hold')
  @ApiOkResponse({ type: HoldGroundsView })
  @ApiProblems('not-found')
  legalHold(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<HoldGroundsView> {
    return this.erasures.legalHold(caller, caseRef);
  }

  /**
   * Places or releases a legal hold. Use it for a claim or proceeding that the case's facts do not show, such as one after the case has
   * ended.
   */
  @Post('returns/:caseRef/legal-hold')
  @HttpCode(200)
  @Allows('erasure.hold')
  @Idempotent()
  @ApiOkResponse({ type: LegalHoldView })
  @ApiProblems('not-found', 'not-submitted', 'already-erased', 'revision-changed', 'invalid-fields', 'revision-required')
  setLegalHold(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: LegalHoldDto,
  ): Promise<LegalHoldView> {
    return this.erasures.setLegalHold(caller, caseRef, dto);
  }

  /** Confirms that an erasure was carried out, including in the key store's backups. */
  @Post('erasures/:erasureId/confirmation')
  @HttpCode(200)
  @Allows('erasure.confirm')
  @Idempotent()
  @ApiOkResponse({ type: ErasureView })
  @ApiProblems('not-found', 'not-erased')
  confirm(@CurrentCaller() caller: Caller, @Param('erasureId', UuidPipe) erasureId: string): Promise<ErasureView> {
    return this.erasures.confirm(caller, erasureId);
  }
}
