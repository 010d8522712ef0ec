import { Injectable } from '@nestjs/common';
import { TokenVerifier } from '@safeguard/identity';
import { DueTasks } from '@safeguard/platform';
import { EndedAccounts } from './ended-accounts.service.js';

@Injectable()
export class EndedAccountsWorker extends DueTasks {
  constructor(accounts: EndedAccounts, tokens: TokenVerifier) {
    super('2s', [
      {
        id: 'access of deactivated accounts',
        description: 'Ends a deactivated account’s access to cases and referrals, and alerts those responsible.',
        run: async (portions) => accounts.endAccess(await tokens.endedAccounts(), portions),
      },
    ]);
  }
}
