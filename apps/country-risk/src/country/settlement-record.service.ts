import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import {
  awaitHolders,
  holdProfiles,
  settleDestination,
  settleDestinations,
  unheldProfiles,
  unsettledDestinations,
} from './settlement.queries.js';
import type { Settled, Unsettled } from './settlement.js';

/** For which version of its profile the reviews of a destination stand, and who is writing reviews by it. */
@Injectable()
export class SettlementRecordService {
  /** Newest change first, so that an event does not wait behind an import. */
  async unsettled(tx: Tx, today: string): Promise<Unsettled[]> {
    return unsettledDestinations(tx, today);
  }

  /** Every review of a return there stands for that version, until the day on which the profile reads differently by itself. */
  async settle(tx: Tx, { country, version }: Pick<Unsettled, 'country' | 'version'>, until: string | null): Promise<void> {
    await settleDestination(tx, country, version, until);
  }

  /** @returns which it settled: not those that are being changed. */
  async settleMany(tx: Tx, settled: readonly Settled[]): Promise<string[]> {
    return settleDestinations(tx, settled);
  }

  /** Those by which no review is in the making. */
  async unheld(tx: Tx, countries: readonly string[]): Promise<string[]> {
    return unheldProfiles(tx, countries);
  }

  /** Before profiles are read to write reviews by them, until the commit. */
  async hold(tx: Tx, countries: readonly string[]): Promise<void> {
    if (countries.length > 0) await holdProfiles(tx, countries);
  }

  /** Waits for who holds a profile: afterwards what they wrote can be seen, and who comes later waits for the commit of `tx`. */
  async awaitHolders(tx: Tx, countries: readonly string[]): Promise<void> {
    if (countries.length > 0) await awaitHolders(tx, countries);
  }
}
