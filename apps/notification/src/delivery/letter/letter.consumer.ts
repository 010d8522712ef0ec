import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { EvidenceLetterDue, LetterDue } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { Clock } from '@safeguard/platform';
import { DeliveryService } from '../delivery.service.js';

/** Queues other services' letters as ordinary deliveries. Their text is neither inspected nor stored. */
@Controller()
export class LetterConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly deliveries: DeliveryService,
    private readonly clock: Clock,
  ) {}

  @EventPattern<string>(LetterDue.type)
  async onDue(@Payload() batch: Received<LetterDue>[]): Promise<void> {
    await this.write(batch, LetterDue.type);
  }

  @EventPattern<string>(EvidenceLetterDue.type)
  async onEvidenceDue(@Payload() batch: Received<EvidenceLetterDue>[]): Promise<void> {
    await this.write(batch, EvidenceLetterDue.type);
  }

  private async write(batch: Received<LetterDue>[], type: string): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) =>
      this.deliveries.writeLetters(
        tx,
        fresh.map(({ letterId }) => letterId),
        type,
        this.clock.now(),
      ),
    );
  }
}
