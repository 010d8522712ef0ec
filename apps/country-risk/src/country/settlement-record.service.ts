import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import {
  awaitHolders,
  lockProfilesShared,
  settleDestination,
  settleDestinations,
  unlockedProfiles,
  unsettledDestinations,
} from './settlement.queries.js';
import type { Settled, Unsettled } from './settlement.js';

/** Tracks the profile version for which a destination's reviews are up to date, and locks profiles while reviews are written. */
@Injectable()
export class SettlementRecordService {
  /**
   * Lists destinations whose reviews use an outdated profile. The newest change comes first, so that an event does not wait for an import
   * to be processed.
   */
  async unsettled(tx: Tx, today: string): Promise<Unsettled[]> {
    return unsettledDestinations(tx, today);
  }

  /**
   * Records that all reviews for the destination are up to date with `version`. This holds until the day on which the destination's reading
   * changes only because time has passed.
   */
  async settle(tx: Tx, { country, version }: Pick<Unsettled, 'country' | 'version'>, until: string | null): Promise<void> {
    await settleDestination(tx, country, version, until);
  }

  /** @returns The countries that were settled. Profiles that are being changed are skipped. */
  async settleMany(tx: Tx, settled: readonly Settled[]): Promise<string[]> {
    return settleDestinations(tx, settled);
  }

  /** Returns the countries whose profile is not locked by a review in progress. */
  async unlocked(tx: Tx, countries: readonly string[]): Promise<string[]> {
    return unlockedProfiles(tx, countries);
  }

  /** Takes a shared lock on the profiles until the commit. Call it before reading profiles to write reviews. */
  async lockShared(tx: Tx, countries: readonly string[]): Promise<void> {
    if (countries.length > 0) await lockProfilesShared(tx, countries);
  }

  /** Waits for the holders of these profile locks, so that their writes become visible. Later holders wait for the commit of `tx`. */
  async awaitHolders(tx: Tx, countries: readonly string[]): Promise<void> {
    if (countries.length > 0) await awaitHolders(tx, countries);
  }
}
