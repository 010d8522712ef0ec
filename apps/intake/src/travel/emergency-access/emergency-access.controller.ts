import { Body, Controller, Get, Header, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { EmergencyAnswerDto, EmergencyDto, OpenedPersonView } from './emergency-access.dto.js';
import { EmergencyAccessService } from './emergency-access.service.js';

@ApiTags('persons')
@Controller('api/returns/:caseRef')
export class EmergencyAccessController {
  constructor(private readonly access: EmergencyAccessService) {}

  /** Opens name and contact for a few hours to somebody who normally never sees them; data protection, the authority and monitors are told at once. */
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

  /** Persons who agreed to be known to monitors (CN-06), as long as they do. */
  @Get('consented-identity')
  @Header('cache-control', 'no-store')
  @Allows('identity.consented')
  @ApiOkResponse({ type: [OpenedPersonView] })
  @ApiProblems('not-found', 'not-consented', 'identity-unreadable')
  consented(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<readonly OpenedPersonView[]> {
    return this.access.consented(caller, caseRef);
  }
}
