import { Injectable } from '@nestjs/common';
import { accountMark, INVITED_AS, messageOf, ReturnInvited } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { Problem } from '@safeguard/platform';
import { IsNull } from 'typeorm';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAct, ReferralAnswer } from '../file/referral-files.service.js';
import { ReferralStore } from '../file/referral-store.service.js';
import { ReferralAccess } from '../referral-access.entity.js';
import type { FullRolesView, ReferralInvitationDto } from './referral-access.dto.js';

/** More would crowd each other out of an alert's audience. */
const MOST_IN_A_ROLE = 8;

/** An invitation opens one referral to one account in one role. */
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
      const others = (await this.store.invited(act.tx, referralId)).filter((each) => each.role === role && each.userId !== userId);
      if (others.length >= MOST_IN_A_ROLE)
        throw new Problem(
          'too-many-let-in',
          409,
          'The referral has the maximum number of people in this role. Revoke one person’s access first.',
        );
      const access = { referralId, userId, role, grantedBy: caller.userId, grantedAt: act.now, endedAt: null };
      await act.tx.getRepository(ReferralAccess).upsert(access, ['referralId', 'userId', 'role']);
      act.add('access', { userId, role, granted: true }, { reasons });
      await this.announce(act);
    });
  }

  /** The monitor is told when a representative or guardian loses access (AL-31). */
  end(caller: Caller, referralId: string, { userId, role, reasons }: ReferralInvitationDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.invite', async (act) => {
      const { tx, file, now } = act;
      const { affected } = await tx.getRepository(ReferralAccess).update({ referralId, userId, role, endedAt: IsNull() }, { endedAt: now });
      if (affected !== 1) throw new Problem('not-found', 404, 'There is no such invitation to this referral.');
      const recordId = act.add('access', { userId, role, granted: false }, { reasons });
      await this.announce(act);
      if (role === 'representative' || role === 'guardian') await this.files.alert(tx, file, { code: 'AL-31', subject: recordId }, now);
    });
  }

  /** Notification then shows the file's open alerts to those who have access now, and to nobody else. */
  private async announce({ tx, file, now }: ReferralAct): Promise<void> {
    const invited = (await this.store.invited(tx, file.referralId)).map((each) => ({ role: each.role, account: accountMark(each) }));
    await this.outbox.add(tx, [messageOf(ReturnInvited, { caseRef: file.referralId, invited, at: now.toISOString() })]);
  }
}
