import { Injectable } from '@nestjs/common';
import { accountPseudonym, INVITED_AS, messageOf, ReturnInvited } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { Problem } from '@safeguard/platform';
import { In, IsNull } from 'typeorm';
import { joinedIds } from '../file/joined-files.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAct, ReferralAnswer } from '../file/referral-files.service.js';
import { ReferralStore } from '../file/referral-store.service.js';
import type { PartOf, Reasons } from '../record/record-kind.js';
import { ReferralAccess } from '../referral-access.entity.js';
import type { AccountInRoleDto, FullRolesView, ReferralInvitationDto } from './referral-access.dto.js';

/** The maximum number of accounts in one role. More would not fit in an alert's audience. */
const MOST_IN_A_ROLE = 8;

interface Revocation extends Reasons, PartOf {
  /** If set, the account returns to the referral from which it came. Otherwise it loses access to the joined referrals too. */
  readonly isSeparation?: boolean;
}

export const isSameAccess = (one: AccountInRoleDto, other: AccountInRoleDto): boolean =>
  one.userId === other.userId && one.role === other.role;

/** Manages invitations. Each gives one account access to one referral in one role. */
@Injectable()
export class ReferralInvitations {
  constructor(
    private readonly files: ReferralFiles,
    private readonly store: ReferralStore,
    private readonly outbox: Outbox,
  ) {}

  fullRoles(caller: Caller, referralId: string): Promise<FullRolesView> {
    return this.files.read(caller, referralId, 'referral.read', async ({ tx }) => {
      const invited = await this.store.invited(tx, referralId);
      return { fullRoles: INVITED_AS.filter((role) => invited.filter((each) => each.role === role).length >= MOST_IN_A_ROLE) };
    });
  }

  invite(caller: Caller, referralId: string, { userId, role, reasons }: ReferralInvitationDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.invite', async (act) => {
      if (userId === caller.userId)
        throw new Problem('separation-of-duties', 403, 'You cannot invite yourself.', { refusals: ['own-invitation'] });
      await this.grant(act, { userId, role }, caller, { reasons });
    });
  }

  end(caller: Caller, referralId: string, { userId, role, reasons }: ReferralInvitationDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.invite', (act) => this.revoke(act, { userId, role }, { reasons }));
  }

  /** Throws `too-many-let-in` (409). */
  async grant(
    act: ReferralAct,
    { userId, role }: AccountInRoleDto,
    by: Caller,
    { reasons, parentId }: Reasons & PartOf = {},
  ): Promise<void> {
    const { referralId } = act.file;
    const others = (await this.store.invited(act.tx, referralId)).filter((each) => each.role === role && each.userId !== userId);
    if (others.length >= MOST_IN_A_ROLE)
      throw new Problem(
        'too-many-let-in',
        409,
        'The referral has the maximum number of people in this role. Revoke one person’s access first.',
      );
    const access = { referralId, userId, role, grantedBy: by.userId, grantedAt: act.now, endedAt: null };
    await act.tx.getRepository(ReferralAccess).upsert(access, ['referralId', 'userId', 'role']);
    act.add('access', { userId, role, granted: true, parentId }, { reasons });
    await this.announce(act);
  }

  /** Alerts the monitor when a representative or guardian loses access (AL-31). Throws `not-found` (404). */
  async revoke(
    act: ReferralAct,
    { userId, role }: AccountInRoleDto,
    { reasons, parentId, isSeparation = false }: Revocation,
  ): Promise<void> {
    const { tx, file, now } = act;
    if (!(await this.store.invited(tx, file.referralId)).some((each) => isSameAccess(each, { userId, role })))
      throw new Problem('not-found', 404, 'There is no such invitation to this referral.');
    const referralId = In([file.referralId, ...(isSeparation ? [] : joinedIds(file))]);
    await tx.getRepository(ReferralAccess).update({ referralId, userId, role, endedAt: IsNull() }, { endedAt: now });
    const recordId = act.add('access', { userId, role, granted: false, parentId }, { reasons });
    await this.announce(act);
    if (!isSeparation && (role === 'representative' || role === 'guardian'))
      await this.files.alert(tx, file, { code: 'AL-31', subject: recordId }, now);
  }

  /** Announces who has access, so that the notification service shows the referral's open alerts only to those accounts. */
  private async announce({ tx, file, now }: ReferralAct): Promise<void> {
    const invited = (await this.store.invited(tx, file.referralId)).map((each) => ({ role: each.role, account: accountPseudonym(each) }));
    await this.outbox.add(tx, [messageOf(ReturnInvited, { caseRef: file.referralId, invited, at: now.toISOString() })]);
  }
}
