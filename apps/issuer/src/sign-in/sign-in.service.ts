import { Injectable } from '@nestjs/common';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { Accounts } from '../account/accounts.service.js';
import { OneTimeCodes } from '../credential/one-time-codes.service.js';
import { Passkeys } from '../credential/passkeys.service.js';
import { Demonstration } from '../organisation/demonstration.service.js';
import { IssuerConfig } from '../issuer.config.js';
import { ACR } from '../oidc/acr.js';
import type { Acr } from '../oidc/acr.js';

/** The account that a form authenticated, and the method used. */
export interface Authenticated {
  readonly accountId: string;
  readonly acr: Acr;
}

/** Determines which method was used on the sign-in page, and verifies it. */
@Injectable()
export class SignInService {
  constructor(
    private readonly accounts: Accounts,
    private readonly passkeys: Passkeys,
    private readonly codes: OneTimeCodes,
    private readonly demonstration: Demonstration,
    private readonly transactions: Transactions,
    private readonly clock: Clock,
    private readonly config: IssuerConfig,
  ) {}

  async authenticate(field: (name: string) => string): Promise<Authenticated | 'wrong' | 'locked'> {
    const demoUser = this.demonstration.user(field('user'));
    if (demoUser !== undefined) return { accountId: demoUser.sub, acr: ACR.demonstration };
    if (field('answer') !== '') {
      const accountId = await this.passkeys.verify(field('ceremony'), field('answer'));
      return accountId === undefined ? 'wrong' : this.completeSignIn(accountId, ACR.passkey);
    }
    const answer = await this.codes.verify(field('key'), field('code'));
    return answer === 'wrong' || answer === 'locked' ? answer : this.completeSignIn(answer.accountId, ACR.oneTimeCode);
  }

  /** An ended account cannot sign in, even with valid credentials. */
  private async completeSignIn(accountId: string, acr: Acr): Promise<Authenticated | 'wrong'> {
    const account = await this.accounts.findActive(accountId);
    if (account === undefined) return 'wrong';
    await this.transactions.run(SYSTEM, async (tx) => {
      await this.accounts.markSignedIn(tx, accountId);
      const caller = { userId: `${this.config.ISSUER_URL}|${accountId}`, organisation: account.organisation, roles: account.roles };
      await recordAudit(tx, { action: 'account.sign-in', caller, subject: accountId, detail: { acr } }, this.clock.now());
    });
    return { accountId, acr };
  }
}
