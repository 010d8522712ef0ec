import { Body, Controller, Get, Headers, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IdempotencyKey, PageQuery, UuidPipe } from '@safeguard/platform';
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
  @Post()
  @Allows('account.invite')
  @Idempotent()
  @ApiCreatedResponse({ type: AccountInvitationDto })
  @ApiProblems(
    'not-yours-to-invite',
    'not-found',
    'too-many-invitations',
    'not-submitted',
    'too-many-let-in',
    'invalid-fields',
    'service-unavailable',
  )
  invite(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @IdempotencyKey() idempotencyKey: string,
    @Body() dto: NewInvitationDto,
  ): Promise<AccountInvitationDto> {
    return this.invitations.invite(caller, { authorization }, idempotencyKey, dto);
  }

  /** Lists the invitations into the caller's organisation and those that it sent, without their links. */
  @Get()
  @Allows('account.read')
  @ApiOkResponse({ type: InvitationPageDto })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() page: PageQuery): Promise<InvitationPageDto> {
    return this.invitations.list(caller, page);
  }

  /** Confirms, as a second operator, an invitation that another operator sent. The caller must name the address that it was sent to. */
  @Post(':invitationId/release')
  @HttpCode(200)
  @Allows('account.invite')
  @Idempotent()
  @ApiOkResponse({ type: AccountInvitationDto })
  @ApiProblems('not-found', 'not-yours-to-invite', 'invitation-over', 'invalid-fields', 'service-unavailable')
  release(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @Param('invitationId', UuidPipe) invitationId: string,
    @Body() dto: InvitationReleaseDto,
  ): Promise<AccountInvitationDto> {
    return this.releases.releaseOne(caller, { authorization }, invitationId, dto.email);
  }

  /** Confirms, as a second operator, every waiting invitation whose address, role and organisation are on the caller's own list. */
  @Post('releases')
  @HttpCode(200)
  @Allows('account.invite')
  @Idempotent()
  @ApiOkResponse({ type: ReleaseOutcomesDto })
  @ApiProblems('not-yours-to-invite', 'invalid-fields', 'service-unavailable')
  releaseListed(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @Body() { people }: InvitationReleasesDto,
  ): Promise<ReleaseOutcomesDto> {
    return this.releases.releaseListed(caller, { authorization }, people);
  }

  /** Revokes an unused invitation link. */
  @Post(':invitationId/revocation')
  @HttpCode(200)
  @Allows('account.end')
  @Idempotent()
  @ApiOkResponse({ type: AccountInvitationDto })
  @ApiProblems('not-found', 'invitation-over', 'senior-required', 'let-in-elsewhere', 'service-unavailable')
  revoke(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @Param('invitationId', UuidPipe) invitationId: string,
  ): Promise<AccountInvitationDto> {
    return this.invitations.revoke(caller, { authorization }, invitationId);
  }
}
