import { Body, Controller, Query } from '@nestjs/common';
import { ApiBody } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { KeptInOutage } from '@safeguard/messaging';
import { CaseRef } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { CaseAnswerDto } from '../../case/act/case-answer.dto.js';
import { AccessListView, AccountQuery, ElsewhereView, InvitationDto } from '../access/access.dto.js';
import { AccessService } from '../access/access.service.js';
import { ConsentAnswerDto, ConsentDto } from './consent.dto.js';
import { ConsentService } from './consent.service.js';

/** Records the person's consents, and manages who is invited to support the person. */
@Controller('api/returns/:caseRef')
export class PersonController {
  constructor(
    private readonly consents: ConsentService,
    private readonly access: AccessService,
  ) {}

  /**
   * Records a consent or its withdrawal. An officer must state who gave the consent and where it is signed, and cannot record consent after
   * a refusal.
   */
  @Action('consents', {
    right: 'return.consent',
    answer: ConsentAnswerDto,
    problems: ['not-submitted', 'case-ended', 'word-of-the-person', 'revision-changed'],
  })
  @KeptInOutage({ body: ConsentDto, when: ({ given }) => given === false })
  @ApiBody({
    type: ConsentDto,
    description: 'An officer who records consent states who gave it and where it is signed. A refusal needs neither.',
    examples: {
      consent: {
        summary: 'Consent signed by the person',
        value: {
          personRef: '0194a1c0-5b7e-7c3a-9d42-6f1e8b2a7c55',
          code: 'CN-02',
          given: true,
          whose: 'person',
          channel: 'paper',
          document: 'CF-2027-0042',
        },
      },
      withdrawal: {
        summary: 'Consent refused or withdrawn',
        value: { personRef: '0194a1c0-5b7e-7c3a-9d42-6f1e8b2a7c55', code: 'CN-02', given: false },
      },
    },
  })
  consent(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: ConsentDto): Promise<ConsentAnswerDto> {
    return this.consents.record(caller, caseRef, dto);
  }

  /** Invites a representative, guardian, counsellor, identifier or assessor to this case. */
  @Action('access', {
    right: 'return.invite',
    answer: CaseAnswerDto,
    problems: ['not-submitted', 'separation-of-duties', 'too-many-let-in'],
  })
  invite(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: InvitationDto): Promise<CaseAnswerDto> {
    return this.access.invite(caller, caseRef, dto);
  }

  /** Ends an invitation. Only a senior officer may end a representative's or guardian's invitation, and the monitor is then notified. */
  @Action('access/end', { right: 'return.end-access', status: 200, answer: CaseAnswerDto, problems: ['senior-required', 'human-decision'] })
  endInvitation(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: InvitationDto): Promise<CaseAnswerDto> {
    return this.access.end(caller, caseRef, dto);
  }

  /** Lists the accounts that were invited to this case. */
  @Read('access', { right: 'return.read-access', answer: AccessListView })
  invited(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<AccessListView> {
    return this.access.list(caller, caseRef);
  }
  /**
   * Reports whether an account has access to other cases, as a check before the account is closed. It does not reveal those cases or their
   * authorities.
   */
  @Read('access/elsewhere', { right: 'return.read-access', answer: ElsewhereView })
  async elsewhere(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Query() { userId }: AccountQuery): Promise<ElsewhereView> {
    return { isElsewhere: await this.access.isElsewhere(caller, caseRef, userId) };
  }
}
