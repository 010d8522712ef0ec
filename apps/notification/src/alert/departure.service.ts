import { Injectable } from '@nestjs/common';
import type { ReturnHourChanged } from '@safeguard/contracts';
import { erasedAmong } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { departuresOf, moveDeadlinesBefore, storeDepartures } from './departure.queries.js';

/** Remembers booked departures, so that no alert about a return is due after the person has left. */
@Injectable()
export class DepartureService {
  constructor(private readonly clock: Clock) {}

  async onBooked(tx: Tx, messages: readonly ReturnHourChanged[]): Promise<void> {
    const at = this.clock.now();
    const erased = await erasedAmong(
      tx,
      messages.map(({ caseRef }) => caseRef),
    );
    const booked = messages.filter(({ caseRef }) => !erased.has(caseRef.toLowerCase()));
    await storeDepartures(tx, booked);
    const departureOf = await departuresOf(tx, booked, at);
    for (const each of booked) {
      const departsAt = departureOf(each);
      if (departsAt !== undefined) await moveDeadlinesBefore(tx, each.caseRef, departsAt, at);
    }
  }
}
