import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Portions } from '@safeguard/platform';
import { occurrenceSubject, raisedAlert } from '../../case/act/alert-messages.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import { ReferralInvitations } from '../../referral/access/referral-access.service.js';
import { ReferralFiles } from '../../referral/file/referral-files.service.js';
import { systemCallerFor } from '../revision/ageing.service.js';
import { AccessService } from './access.service.js';
import { accessHeldBy } from './ended-accounts.queries.js';
import type { HeldAccess } from './ended-accounts.queries.js';

const CODE = 'AL-110';

/** Ends the access of deactivated accounts, and tells those responsible for each case and referral. */
@Injectable()
export class EndedAccounts {
  /**
   * The deactivated accounts that have no access left. Finding an account by its digest reads every invitation, so only newly deactivated
   * accounts are looked up.
   */
  private settled: ReadonlySet<string> = new Set();

  constructor(
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly access: AccessService,
    private readonly referrals: ReferralFiles,
    private readonly invitations: ReferralInvitations,
  ) {}

  /** Ends the invitations of deactivated accounts and returns how many ended. `digests` lists the digests of all deactivated accounts. */
  async endAccess(digests: readonly string[], portions: Portions): Promise<number> {
    const fresh = digests.filter((digest) => !this.settled.has(digest));
    if (fresh.length === 0) return 0;
    const held = await this.worker.run(SYSTEM, (tx) => accessHeldBy(tx, fresh));
    if (held.length === 0) this.settled = new Set(digests);
    let ended = 0;
    for (const each of held.filter(({ caseRef }) => !portions.except.includes(caseRef))) {
      try {
        await (each.organisation === null ? this.endOnReferral(each) : this.endOnReturn(each, each.organisation));
        ended += 1;
      } catch (error) {
        portions.setAside(each.caseRef, error);
      }
    }
    return ended;
  }

  private async endOnReturn({ caseRef, userId, role }: HeldAccess, organisation: string): Promise<void> {
    // Acts as a senior officer, because the database lets no other role end a representative's or guardian's access.
    const caller: Caller = { ...systemCallerFor(organisation, 'accounts'), roles: ['senior-officer'] };
    await this.transactions.run(caller, (tx) =>
      this.cases.performWithin(tx, caller, { caseRef, right: 'return.end-access' }, async (_, snapshot, at) => {
        const alerts = await this.access.revoke(tx, caller, snapshot, { userId, role }, at);
        const audience = [{ role: 'officer', organisation }];
        return { result: {}, alerts: [...alerts, raisedAlert(CODE, snapshot, { at, subject: occurrenceSubject(at), audience })] };
      }),
    );
  }

  private async endOnReferral({ caseRef, userId, role }: HeldAccess): Promise<void> {
    await this.transactions.run(SYSTEM, (tx) =>
      this.referrals.actIn(tx, SYSTEM, caseRef, 'referral.invite', async (act) => {
        await this.invitations.revoke(act, { userId, role }, {});
        await this.referrals.alert(tx, act.file, { code: CODE, subject: occurrenceSubject(act.now) }, act.now);
      }),
    );
  }
}
