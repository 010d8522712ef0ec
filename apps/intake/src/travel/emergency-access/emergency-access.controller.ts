import { Body, Controller, Header } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { EmergencyAnswerDto, EmergencyDto, OpenedPersonView } from './emergency-access.dto.js';
import { EmergencyAccessService } from './emergency-access.service.js';

@Controller('api/returns/:caseRef')
export class EmergencyAccessController {
  constructor(private readonly access: EmergencyAccessService) {}

  /**
   * Grants a few hours' access to name and contact details to a user who normally never sees them. Data protection, the authority and
   * monitors are alerted at once.
   */
  @Action('emergency-access', {
    right: 'identity.emergency',
    answer: EmergencyAnswerDto,
    problems: ['not-submitted', 'not-consented', 'too-many-emergencies', 'already-erased'],
  })
  open(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: EmergencyDto): Promise<EmergencyAnswerDto> {
    return this.access.open(caller, caseRef, dto);
  }

  /** Returns names and contact details while the caller's emergency access lasts. */
  @Read('emergency-access', {
    right: 'identity.emergency',
    answer: [OpenedPersonView],
    problems: ['emergency-over', 'not-consented', 'identity-unreadable'],
  })
  @Header('cache-control', 'no-store')
  read(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<readonly OpenedPersonView[]> {
    return this.access.read(caller, caseRef);
  }

  /** Lists the persons who currently consent to being identified to monitors (CN-06). */
  @Read('consented-identity', {
    right: 'identity.consented',
    answer: [OpenedPersonView],
    problems: ['not-consented', 'identity-unreadable'],
  })
  @Header('cache-control', 'no-store')
  consented(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<readonly OpenedPersonView[]> {
    return this.access.consented(caller, caseRef);
  }
}
