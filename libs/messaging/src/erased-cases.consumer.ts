import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ReturnErased } from '@safeguard/contracts';
import type { Received } from './delivery.js';
import { ErasedCases } from './erased-cases.js';
import { Inbox } from './inbox.js';

/** Receives erasures in every service that holds case data. */
@Controller()
export class ErasedCasesConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly erased: ErasedCases,
  ) {}

  @EventPattern<string>(ReturnErased.type)
  async onErased(@Payload() batch: Received<ReturnErased>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.erased.note(tx, fresh));
  }
}
