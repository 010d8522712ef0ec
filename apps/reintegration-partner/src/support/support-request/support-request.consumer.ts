import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ReturnRevised, ReturnStatusChanged, ReturnSubmitted, ReturnSupportChecked } from '@safeguard/contracts';
import type { ReturnState } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { PauseService } from './pause.service.js';
import { newestOfEachCase } from '../return-event/newest-of-each-case.js';
import { IntakeFactsService } from './intake-facts.service.js';
import { SendingService } from './sending.service.js';

/** The states in which a return lacks nothing, except perhaps support. */
const READY: readonly ReturnState[] = ['awaiting-support', 'ready-for-decision', 'approved'];

const isLater = (event: { readonly version: number }, than: { readonly version: number }): boolean => event.version > than.version;

@Controller()
export class SupportRequestConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly facts: IntakeFactsService,
    private readonly sending: SendingService,
    private readonly pauses: PauseService,
  ) {}

  @EventPattern<string>(ReturnSubmitted.type)
  async onSubmitted(@Payload() batch: Received<ReturnSubmitted>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.facts.ask(tx, fresh));
  }

  @EventPattern<string>(ReturnStatusChanged.type)
  async onStatusChanged(@Payload() batch: Received<ReturnStatusChanged>[]): Promise<void> {
    await this.inbox.batch(
      batch.filter(({ data }) => READY.includes(data.to) || data.supportPaused !== undefined),
      async (tx, fresh) => {
        const checks = fresh.flatMap(({ caseRef, authority, revision, version, supportPaused, arrivalShared = false }) =>
          supportPaused === undefined ? [] : [{ caseRef, authority, revision, version, supportPaused, arrivalShared }],
        );
        if (checks.length > 0) await this.pauses.follow(tx, newestOfEachCase(checks, isLater));
        const ready = fresh.filter(({ to }) => READY.includes(to));
        if (ready.length > 0) await this.sending.sendReady(tx, newestOfEachCase(ready, isLater));
      },
    );
  }

  @EventPattern<string>(ReturnSupportChecked.type)
  async onSupportChecked(@Payload() batch: Received<ReturnSupportChecked>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.pauses.follow(tx, newestOfEachCase(fresh, isLater)));
  }

  @EventPattern<string>(ReturnRevised.type)
  async onRevised(@Payload() batch: Received<ReturnRevised>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.facts.ask(tx, fresh));
  }
}
