import { Body, Controller, Headers, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { IdempotencyKey, PageQuery, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import {
  AccountInvitationDto,
  InvitationPageDto,
  InvitationReleaseDto,
  InvitationReleasesDto,
  NewInvitationDto,
  ReleaseOutcomesDto,
} from './invitation.dto.js';
import { Invitations } from './invitation.service.js';
import { Releases } from './releases.service.js';

/** Invites users who are not in any organisation's directory. */
@Controller('api/invitations')
export class InvitationController {
  constructor(
    private readonly invitations: Invitations,
    private readonly releases: Releases,
  ) {}

  /** Invites a user with a single-use link that is sent only to them. */
  @Action('', {
    right: 'account.invite',
    answer: AccountInvitationDto,
    problems: ['not-yours-to-invite', 'not-found', 'too-many-invitations', 'not-submitted', 'too-many-let-in', 'service-unavailable'],
  })
  invite(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @IdempotencyKey() idempotencyKey: string,
    @Body() dto: NewInvitationDto,
  ): Promise<AccountInvitationDto> {
    return this.invitations.invite(caller, { authorization }, idempotencyKey, dto);
  }

  /** Lists the invitations into the caller's organisation, those that it sent and those that the caller may approve, without their links. */
  @Read('', { right: 'account.read', answer: InvitationPageDto, problems: ['bad-cursor'] })
  list(@CurrentCaller() caller: Caller, @Query() page: PageQuery): Promise<InvitationPageDto> {
    return this.invitations.list(caller, page);
  }

  /** Approves an invitation that somebody else sent, as an operator or senior officer. The caller must name the address that it was sent to. */
  @Action(':invitationId/release', {
    right: 'account.approve',
    status: 200,
    answer: AccountInvitationDto,
    problems: ['not-yours-to-invite', 'invitation-over', 'service-unavailable'],
  })
  release(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @UuidParam('invitationId') invitationId: string,
    @Body() dto: InvitationReleaseDto,
  ): Promise<AccountInvitationDto> {
    return this.releases.releaseOne(caller, { authorization }, invitationId, dto.email);
  }

  /** Approves every waiting invitation whose address, roles and organisation are on the caller's own list. */
  @Action('releases', {
    right: 'account.approve',
    status: 200,
    answer: ReleaseOutcomesDto,
    problems: ['not-yours-to-invite', 'service-unavailable'],
  })
  releaseListed(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @Body() { people }: InvitationReleasesDto,
  ): Promise<ReleaseOutcomesDto> {
    return this.releases.releaseListed(caller, { authorization }, people);
  }

  /** Revokes an unused invitation link. */
  @Action(':invitationId/revocation', {
    right: 'account.end',
    status: 200,
    answer: AccountInvitationDto,
    problems: ['invitation-over', 'senior-required', 'let-in-elsewhere', 'service-unavailable'],
  })
  revoke(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @UuidParam('invitationId') invitationId: string,
  ): Promise<AccountInvitationDto> {
    return this.invitations.revoke(caller, { authorization }, invitationId);
  }
}
