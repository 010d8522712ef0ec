import { Body, Controller, Get, Header, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { EmergencyAnswerDto, EmergencyDto, OpenedPersonView } from './emergency-access.dto.js';
import { EmergencyAccessService } from './emergency-access.service.js';

@Controller('api/returns/:caseRef')
export class EmergencyAccessController {
  constructor(private readonly access: EmergencyAccessService) {}

  /**
   * Grants a few hours' access to name and contact details to a user who normally never sees them. Data protection, the authority and
   * monitors are alerted at once.
   */
  @Post('emergency-access')
  @Allows('identity.emergency')
  @Idempotent()
  @ApiCreatedResponse({ type: EmergencyAnswerDto })
  @ApiProblems('not-found', 'not-submitted', 'not-consented', 'too-many-emergencies', 'already-erased', 'invalid-fields')
  open(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: EmergencyDto,
  ): Promise<EmergencyAnswerDto> {
    return this.access.open(caller, caseRef, dto);
  }

  @Get('emergency-access')
  @Header('cache-control', 'no-store')
  @Allows('identity.emergency')
  @ApiOkResponse({ type: [OpenedPersonView] })
  @ApiProblems('not-found', 'emergency-over', 'not-consented', 'identity-unreadable')
  read(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<readonly OpenedPersonView[]> {
    return this.access.read(caller, caseRef);
  }

  /** Lists the persons who currently consent to being identified to monitors (CN-06). */
  @Get('consented-identity')
  @Header('cache-control', 'no-store')
  @Allows('identity.consented')
  @ApiOkResponse({ type: [OpenedPersonView] })
  @ApiProblems('not-found', 'not-consented', 'identity-unreadable')
  consented(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<readonly OpenedPersonView[]> {
    return this.access.consented(caller, caseRef);
  }
}
