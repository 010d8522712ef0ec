import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { SamePersonQuestion } from '@safeguard/contracts';
import type { SamePersonAnswer } from '@safeguard/contracts';
import { AccountService } from './account.service.js';

/** Replies to other services, which ask whether two accounts belong to one person before they accept a second signature. */
@Controller()
export class AccountConsumer {
  constructor(private readonly accounts: AccountService) {}

  @MessagePattern<string>(SamePersonQuestion.type)
  async compare(@Payload() { accounts: [one = '', other = ''] }: SamePersonQuestion): Promise<SamePersonAnswer> {
    return { same: await this.accounts.areSamePerson(one, other) };
  }
}
