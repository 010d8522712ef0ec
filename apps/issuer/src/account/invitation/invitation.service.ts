import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { Directories, purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { asSystem, decodeId, readPage, recordAudit, Transactions } from '@safeguard/persistence';
import type { PageRequest, Tx } from '@safeguard/persistence';
import { CannotDecrypt, Clock, invalidField, newId, Problem, KeyFileCipher } from '@safeguard/platform';
import { createHash } from 'node:crypto';
import { ACCOUNT_ID, ACCOUNT_PURPOSE } from '../account.js';
import { findAccount } from '../account.queries.js';
import { ActingAccount } from '../acting-account.service.js';
import { digestOf, newSecret } from '../../credential/secrets.js';
import { IssuerConfig } from '../../issuer.config.js';
import { markOf } from './address-mark.js';
import { CaseAccessClient } from './case-access.client.js';
import type { CaseAccess, OnBehalfOf } from './case-access.client.js';
import { ClosedOrganisations } from '../../organisation/closed-organisations.service.js';
import { InvitationMail } from './invitation-mail.client.js';
import { stateOf } from './invitation.js';
import type { Invitation } from './invitation.js';
import type { AccountInvitationDto, InvitationPageDto, InviterDto, NewInvitationDto } from './invitation.dto.js';
import { findOfAccount, insertInvitation, listInvitations, lockInvitation, markRevoked, revokeUnused } from './invitation.queries.js';
import type { InvitationRow } from './invitation.queries.js';
import { invitationRefusal, maySee, organisationOfInvited } from '../../organisation/may-invite.js';
import { rolesGivenBy, SHARED_ROLES } from '../../organisation/staff-rules.js';
import { Addressees } from './addressee.service.js';
import type { AddressedInvitation } from './addressee.service.js';
import { SendingLimits } from './sending-limits.service.js';
import { Staff } from './staff.service.js';
import { WaitingAlert } from './waiting-alert.client.js';

export const INVITATION = 'invitation';

/**
 * Invites users who are not in any directory. A link grants only roles that the inviter may give, and works until it is used, revoked or
 * expired.
 */
@Injectable()
export class Invitations {
  constructor(
    private readonly transactions: Transactions,
    private readonly cipher: KeyFileCipher,
    private readonly clock: Clock,
    private readonly config: IssuerConfig,
    private readonly closed: ClosedOrganisations,
    private readonly cases: CaseAccessClient,
    private readonly alert: WaitingAlert,
    private readonly mail: InvitationMail,
    private readonly directories: Directories,
    private readonly sender: ActingAccount,
    private readonly limits: SendingLimits,
    private readonly staff: Staff,
    private readonly addressees: Addressees,
  ) {}

  /**
   * Throws `not-yours-to-invite` (403) with the rule that forbids the invitation. For access to a case, intake decides on the inviter's
   * behalf.
   */
  async invite(caller: Caller, who: OnBehalfOf, idempotencyKey: string, given: NewInvitationDto): Promise<AccountInvitationDto> {
    const dto = this.addressees.complete(caller, given);
    const refusal = invitationRefusal(caller, dto, this.closed, this.staff.roles);
    if (refusal !== null) throw new Problem('not-yours-to-invite', 403, 'You may not send this invitation.', { refusal });
    if (this.directories.includesAddress(dto.email)) {
      const detail = 'must not be an address of an authority whose staff sign in directly';
      throw invalidField('#/email', 'address-outside', detail);
    }
    const accountId = accountIdOf(caller, idempotencyKey);
    const access = this.accessOf({ accountId, roles: dto.roles, caseRef: dto.caseRef ?? null, referralId: dto.referralId ?? null });
    if (access !== undefined) await this.cases.check(access, who);
    const inviteOnce = async (tx: Tx): Promise<AccountInvitationDto> => {
      // A repeated request gets the same response, and no second mail is sent.
      const before = await findOfAccount(tx, accountId);
      if (before !== undefined) return this.view(caller, before);
      await this.limits.refuseTooMany(tx, caller);
      // Checks again, because an earlier request in the queue may have taken the role's last free place on the case.
      if (access !== undefined) await this.cases.check(access, who);
      const invited = await this.send(tx, caller, accountId, dto);
      // The account is locked only after the mail, so that a hanging mail server cannot delay its deactivation.
      await this.sender.lock(tx, caller);
      // Access is granted last. Otherwise a lawyer who got no mail would appear on the case as able to object.
      if (access !== undefined) await this.cases.grant(access, who);
      return invited;
    };
    const answer = await this.limits.inTurn(caller, () => this.transactions.answer(caller, inviteOnce));
    const { state, invitedBy, invitedAt, organisation, roles } = answer;
    const sent = { invitedBy, invitedAt, organisation, roles, invitedOrganisation: caller.organisation };
    if (state === 'waiting') await this.alert.update([sent], who);
    return answer;
  }

  /**
   * Stores the invitation and mails its link. The link is neither stored nor given to the inviter, who could sign in with it. The mail is
   * sent before the commit, so that no invitation exists without a mail. If the commit fails, the link is void.
   */
  private async send(tx: Tx, caller: Caller, accountId: string, dto: AddressedInvitation): Promise<AccountInvitationDto> {
    const secret = newSecret();
    const invited = await this.store(tx, caller, accountId, secret, dto);
    // If no language is known, the link has no language parameter, so that the reader's browser sets the language.
    const query = dto.language === undefined ? '' : `?lang=${dto.language}`;
    const link = `${this.config.ISSUER_URL.replace(/\/$/, '')}/invitation/${secret}${query}`;
    await this.mail.send(dto.email, link, dto.language ?? 'en', invited.state === 'waiting');
    return invited;
  }

  private async store(tx: Tx, caller: Caller, accountId: string, secret: string, dto: AddressedInvitation): Promise<AccountInvitationDto> {
    const now = this.clock.now();
    const { needsRelease, foundingSeat } = await this.staff.approvalOf(tx, caller, dto);
    const invitation = {
      invitationId: newId(),
      accountId,
      renews: false,
      organisation: organisationOfInvited(dto),
      roles: dto.roles,
      caseRef: dto.caseRef ?? null,
      referralId: dto.referralId ?? null,
      invitedBy: caller.userId,
      invitedPerson: caller.person ?? null,
      invitedOrganisation: caller.organisation,
      invitedAt: now,
      expiresAt: new Date(now.getTime() + this.config.ISSUER_INVITATION_HOURS * HOUR_MS),
      needsRelease,
    };
    const sealed = await this.cipher.encrypt(INVITATION, '', {
      name: dto.name,
      mailbox: { email: dto.email, locale: dto.language },
      address: needsRelease ? markOf(dto.email) : undefined,
    });
    await insertInvitation(tx, digestOf(secret), { ...invitation, sealed }, foundingSeat);
    await this.record(tx, caller, 'account.invite', invitation);
    return this.view(caller, { ...invitation, releasedBy: null, acceptedAt: null, revokedAt: null });
  }

  /** Revokes an unused invitation link and the case access that it granted. */
  async revoke(caller: Caller, who: OnBehalfOf, invitationId: string): Promise<AccountInvitationDto> {
    const found = await this.transactions.run(caller, (tx) => this.lock(tx, caller, invitationId));
    if (found.acceptedAt === null) await this.revokeCaseAccess(found, who);
    const answer = await this.transactions.answer(caller, async (tx) => {
      const invitation = await this.lock(tx, caller, invitationId);
      if (invitation.acceptedAt !== null || invitation.revokedAt !== null) throw this.invitationOverProblem(invitation);
      const now = this.clock.now();
      await markRevoked(tx, invitationId, caller.userId, now);
      await this.record(tx, caller, 'account.revoke-invitation', invitation);
      return this.view(caller, { ...invitation, revokedAt: now });
    });
    if (stateOf(found, this.clock.now()) === 'waiting') await this.alert.update([found], who);
    return answer;
  }

  /**
   * Revokes an account's case access before the account is deactivated. Intake decides who may remove a lawyer or guardian, and notifies
   * the monitor. Otherwise, anybody who can deactivate accounts could silence a lawyer or guardian.
   */
  async endAccess(caller: Caller, who: OnBehalfOf, accountId: string): Promise<void> {
    const invitation = await this.transactions.run(caller, (tx) => findOfAccount(tx, accountId));
    if (invitation !== undefined) await this.revokeCaseAccess(invitation, who);
  }

  /**
   * Revokes the unused links sent by an account that is being deactivated. Otherwise a departing user could first invite another address of
   * their own.
   */
  endUnused(tx: Tx, { accountId, organisation }: Pick<Invitation, 'accountId' | 'organisation'>, by: Caller): Promise<void> {
    return revokeUnused(tx, { organisation, userId: this.userIdOf(accountId) }, by.userId, this.clock.now());
  }

  /**
   * Lists the invitations to join the caller's organisation and the invitations sent by it. An operator sees all invitations. The audit log
   * records whose invitations were read, and why.
   */
  async list(caller: Caller, query: PageRequest): Promise<InvitationPageDto> {
    const of = caller.roles.includes('operator') ? null : caller.organisation;
    const {
      items: rows,
      next,
      inviters,
    } = await this.transactions.run(caller, async (tx) => {
      const found = await readPage(query, {
        decode: decodeId,
        rows: (before, limit) => listInvitations(tx, of, before ?? null, limit),
        positionOf: ({ invitationId }) => [invitationId],
      });
      const detail = { purpose: purposeOf(caller.roles) ?? 'oversight', accounts: found.items.map(({ accountId }) => accountId) };
      if (found.items.length > 0)
        await recordAudit(tx, { action: 'account.read', caller, subject: caller.organisation, detail }, this.clock.now());
      return {
        ...found,
        inviters: await this.inviterNames(
          tx,
          found.items.map(({ invitedBy }) => invitedBy),
        ),
      };
    });
    const items = await Promise.all(rows.map(async (row) => Object.assign(this.view(caller, row), await this.typedBy(caller, row))));
    const staff = [...rolesGivenBy(caller, this.staff.roles)].map(([organisation, roles]) => ({ organisation, roles }));
    return { staff, items, next, inviters };
  }

  /** Names the inviters who have a built-in account. They may belong to another organisation, whose accounts the reader cannot list. */
  async inviterNames(tx: Tx, users: Iterable<string>): Promise<InviterDto[]> {
    const names: InviterDto[] = [];
    for (const user of new Set(users)) {
      const accountId = user.slice(user.lastIndexOf('|') + 1);
      if (user !== this.userIdOf(accountId) || !ACCOUNT_ID.test(accountId)) continue;
      const row = await asSystem(tx, () => findAccount(tx, accountId));
      try {
        if (row !== undefined)
          names.push({ user, name: ((await this.cipher.decrypt(ACCOUNT_PURPOSE, '', row.sealed)) as { name: string }).name });
      } catch (error) {
        if (!(error instanceof CannotDecrypt)) throw error;
      }
    }
    return names;
  }

  /**
   * Returns the invited name and address only to the inviter, who can then spot a typing mistake. The second approver must retype the
   * address as a check.
   */
  private async typedBy(caller: Caller, row: InvitationRow): Promise<Pick<AccountInvitationDto, 'name' | 'email'>> {
    if (row.invitedBy !== caller.userId) return {};
    try {
      const { name, mailbox } = (await this.cipher.decrypt(INVITATION, '', row.sealed)) as {
        name?: string | null;
        mailbox?: { email: string };
      };
      return { ...(name == null ? {} : { name }), ...(row.acceptedAt === null && mailbox !== undefined ? { email: mailbox.email } : {}) };
    } catch (error) {
      // An invitation whose key is lost must still be listed, so that it can be revoked.
      if (error instanceof CannotDecrypt) return {};
      throw error;
    }
  }

  private async revokeCaseAccess(invitation: Invitation, who: OnBehalfOf): Promise<void> {
    const access = this.accessOf(invitation);
    if (access !== undefined) await this.cases.end(access, who);
  }

  /** Locks the invitation. Throws 404 unless the caller manages it. */
  async lock(tx: Tx, caller: Caller, invitationId: string): Promise<InvitationRow> {
    const invitation = await lockInvitation(tx, invitationId);
    if (invitation === undefined || invitation.renews || !(maySee(caller, invitation) || isSharedFor(caller, invitation)))
      throw new Problem('not-found', 404, 'There is no such invitation among those that you manage.');
    return invitation;
  }

  invitationOverProblem(invitation: Invitation): Problem {
    const state = stateOf(invitation, this.clock.now());
    return new Problem('invitation-over', 409, 'This invitation’s status has changed. Reload it.', { state });
  }

  private accessOf({
    accountId,
    roles,
    caseRef,
    referralId,
  }: Pick<Invitation, 'accountId' | 'roles' | 'caseRef' | 'referralId'>): CaseAccess | undefined {
    const [role] = roles;
    const id = referralId ?? caseRef;
    if (id === null || role === undefined) return undefined;
    return { id, isReferral: referralId !== null, role, userId: this.userIdOf(accountId) };
  }

  private userIdOf(accountId: string): string {
    return `${this.config.ISSUER_URL}|${accountId}`;
  }

  async record(
    tx: Tx,
    caller: Caller,
    action: string,
    { accountId, organisation, roles, caseRef }: Pick<Invitation, 'accountId' | 'organisation' | 'roles' | 'caseRef'>,
  ): Promise<void> {
    await recordAudit(tx, { action, caller, subject: accountId, detail: { organisation, roles, caseRef } }, this.clock.now());
  }

  /** Hides the case reference from operators, who manage accounts but work on no case. */
  view(caller: Caller, invitation: Invitation): AccountInvitationDto {
    const { invitationId, accountId, organisation, roles, caseRef, invitedBy, invitedAt, expiresAt } = invitation;
    const userId = this.userIdOf(accountId);
    return {
      invitationId,
      userId,
      organisation,
      roles,
      caseRef: caller.roles.includes('operator') ? null : caseRef,
      invitedBy,
      invitedAt,
      expiresAt,
      state: stateOf(invitation, this.clock.now()),
    };
  }
}

const isSharedFor = (caller: Caller, { needsRelease, roles }: Invitation): boolean =>
  caller.roles.includes('senior-officer') && needsRelease && roles.every((role) => SHARED_ROLES.includes(role));

/** Derives the account id from the request, so that a retry concerns the same user and intake does not grant access twice. */
function accountIdOf(caller: Caller, idempotencyKey: string): string {
  const digest = createHash('sha256').update(`${caller.userId}\n${idempotencyKey}`).digest('hex');
  return `${digest.slice(0, 8)}-${digest.slice(8, 12)}-8${digest.slice(13, 16)}-a${digest.slice(17, 20)}-${digest.slice(20, 32)}`;
}
