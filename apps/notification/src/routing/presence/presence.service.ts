import { Injectable } from '@nestjs/common';
import { accountPseudonym, AWAY_AFTER_DAYS, DAY_MS, dayOf, MINUTE_MS } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, lruCapacity } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';
import { SubscriptionService } from '../subscription/subscription.service.js';
import { storeIssuedAt, storePresence, lockPresence, readersSince, silencedIn } from './presence.queries.js';
import type { AccountPresence, Reader } from './presence.queries.js';
import { silenceAlert } from './silence-alert.js';

const CACHE_SIZE = 50_000;
/** Cache entries expire, because another replica may have stored something else meanwhile. */
const CACHE_TTL_MS = MINUTE_MS;
/** A weekly record needs few writes, and is enough to distinguish a holiday from a departure. */
const RECORD_INTERVAL_DAYS = 7;
const WARNED_AFTER_DAYS = 28;
/**
 * Days of absence after which critical alerts also stop, because no leave lasts longer. Until then, a user who may still be responsible is
 * told that there is a critical alert, and signs in to read it.
 */
const GONE_AFTER_DAYS = 365;

const daysAgo = (days: number) => (now: Date) => dayOf(new Date(now.getTime() - days * DAY_MS));
/** A user receives alerts today only if their last sign-in was on or after this day. */
export const activeCutoff = daysAgo(AWAY_AFTER_DAYS);
/** A user whose last sign-in was before this day is warned. */
export const absenceWarningCutoff = daysAgo(WARNED_AFTER_DAYS);
export const criticalAlertCutoff = daysAgo(GONE_AFTER_DAYS);
/** A user who signed in yesterday has a recorded sign-in on or after this day. */
const recentSignInCutoff = daysAgo(RECORD_INTERVAL_DAYS);

const weekOf = (day: string) => (day === 'infinity' ? day : Math.floor(Date.parse(day) / (RECORD_INTERVAL_DAYS * DAY_MS)));
const fingerprintOf = ({ organisation, roles, seenOn }: AccountPresence): string => [organisation, ...roles, weekOf(seenOn)].join('\n');

/** Records each account's organisation, roles and time of last sign-in. */
@Injectable()
export class Presence {
  private readonly known = new LRUCache<string, { mark: string; issuedAt: number; until: number }>(lruCapacity(CACHE_SIZE));

  constructor(
    private readonly transactions: Transactions,
    private readonly subscriptions: SubscriptionService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Records the caller's presence before every request. Writes when the account has changed, and otherwise once a week. An older token that
   * is still valid changes nothing.
   */
  async record(caller: Caller): Promise<void> {
    const { userId, organisation, roles, machine, issuedAt = Infinity } = caller;
    const now = this.clock.now();
    // A machine account never counts as absent, because it might only receive events and never sign in. Its organisation removes its
    // webhooks.
    const presence = { userId, organisation, roles, seenOn: machine === true ? 'infinity' : dayOf(now) };
    const mark = fingerprintOf(presence);
    const known = this.known.get(userId);
    if (known?.mark === mark && known.issuedAt >= issuedAt && known.until > now.getTime()) return;
    await this.transactions.run(caller, async (tx) => {
      const stored = await lockPresence(tx, userId);
      if (stored !== undefined && stored.issuedAt > issuedAt) return;
      const isBack = stored?.staysOn === false && stored.seenOn !== presence.seenOn;
      if (stored === undefined || fingerprintOf(stored) !== mark || isBack) {
        await this.alertIfSilenced(tx, caller, now);
        await storePresence(tx, presence);
      }
      if (stored?.issuedAt !== issuedAt) await storeIssuedAt(tx, userId, issuedAt);
      await this.subscriptions.ensureDefault(tx, caller);
    });
    this.known.set(userId, { mark, issuedAt, until: now.getTime() + CACHE_TTL_MS });
  }

  /**
   * Raises an alert if the account stops receiving alerts because its organisation or roles changed. An account that switches back and
   * forth raises at most one a day.
   */
  private async alertIfSilenced(tx: Tx, caller: Caller, at: Date): Promise<void> {
    const organisation = await asSystem(tx, () => silencedIn(tx, caller));
    if (organisation === undefined) return;
    const account = accountPseudonym(caller);
    const id = `${account}:${organisation}:${dayOf(at)}`;
    await this.outbox.add(tx, [silenceAlert({ id, organisation, reasons: ['account-changed', account] }, at)]);
  }

  /**
   * Returns the recently active users. They read their alerts in the application, though perhaps not today, even if they get no
   * notifications.
   */
  readers(tx: Tx): Promise<Reader[]> {
    return readersSince(tx, recentSignInCutoff(this.clock.now()));
  }
}
