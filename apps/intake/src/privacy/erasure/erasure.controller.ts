import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiAcceptedResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ErasurePage, ErasureQuery, ErasureRequestDto, ErasureView, HoldGroundsView, LegalHoldDto, LegalHoldView } from './erasure.dto.js';
import { ErasureRequestService } from './erasure-request.service.js';

/** The retention queue of the data protection officer (docs/concepts/data-protection.md). */
@ApiTags('data protection')
@Controller('api')
export class ErasureController {
  constructor(private readonly erasures: ErasureRequestService) {}

  /** What was erased and when, newest first, and what is kept beyond its time. */
  @Get('erasures')
  @Allows('erasure.read')
  @ApiOkResponse({ type: ErasurePage })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() query: ErasureQuery): Promise<ErasurePage> {
    return this.erasures.list(caller, query);
  }

  /** Erases the persons of a closed case, or one of them alone, before their time; who was taken off a case, at any time. Done within seconds; the list says when. */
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

  /** Whether the file is under a legal hold, and on which grounds. */
  @Get('returns/:caseRef/legal-hold')
  @Allows('erasure.hold')
  @ApiOkResponse({ type: HoldGroundsView })
  @ApiProblems('not-found')
  legalHold(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<HoldGroundsView> {
    return this.erasures.legalHold(caller, caseRef);
  }

  /** Puts a legal hold on the file, or takes it off: for a claim or proceeding that its facts do not tell of, as after the case has ended. */
  @Post('returns/:caseRef/legal-hold')
  @HttpCode(200)
  @Allows('erasure.hold')
  @Idempotent()
  @ApiOkResponse({ type: LegalHoldView })
  @ApiProblems('not-found', 'not-submitted', 'already-erased', 'revision-changed', 'invalid-fields')
  setLegalHold(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: LegalHoldDto,
  ): Promise<LegalHoldView> {
    return this.erasures.setLegalHold(caller, caseRef, dto);
  }

  /** Confirms that an erasure was carried out, backups of the key store included. */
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
