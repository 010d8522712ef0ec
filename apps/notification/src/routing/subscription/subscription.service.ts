import { Injectable } from '@nestjs/common';
import { Commitments } from '@safeguard/audit';
import type { Caller } from '@safeguard/identity';
import { isLanguage } from '@safeguard/pages';
import { lockName, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import { NotificationConfig } from '../../notification.config.js';
import { RecipientService } from '../recipient/recipient.service.js';
import type { Language } from '@safeguard/pages';
import { WebhookAddresses } from '../../channel/webhook/webhook-addresses.service.js';
import { subscriptionProblems } from './check-subscription.js';
import type { SubscriptionDto, SubscriptionList, SubscriptionView } from './subscription.dto.js';
import { claimDefault, deleteSubscription, ownSubscriptions, refusedSubscriptions, readSubscriptionOwner } from './subscription.queries.js';
import { StoredSubscription } from './subscription.entity.js';

/** The limit is enough for any user, and too low to cause a flood of messages. */
const MAX_SUBSCRIPTIONS = 50;

/** Lets users manage their own subscriptions, which filter the alerts addressed to their roles. */
@Injectable()
export class SubscriptionService {
  constructor(
    private readonly transactions: Transactions,
    private readonly addresses: WebhookAddresses,
    private readonly clock: Clock,
    private readonly config: NotificationConfig,
    private readonly commitments: Commitments,
    private readonly recipients: RecipientService,
  ) {}

  list(caller: Caller): Promise<SubscriptionList> {
    return this.transactions.run(caller, async (tx) => {
      const rows = await ownSubscriptions(tx, caller.userId, caller.organisation);
      const urls = await this.addresses.urlsOfUser(tx, caller.organisation, caller.userId);
      const refused = await refusedSubscriptions(tx, caller.userId);
      return { items: rows.map((row) => viewOf(row, urls, refused.includes(row.subscriptionId))) };
    });
  }

  async create(caller: Caller, dto: SubscriptionDto): Promise<SubscriptionView> {
    const found = subscriptionProblems(dto, this.config.NOTIFICATION_SMS_URL !== undefined);
    if (found.length > 0) throw new FieldProblems(found);
    return this.transactions.answer(caller, async (tx) => {
      // Without the lock, concurrent requests could together exceed the limit.
      await lockName(tx, `subscriptions:${caller.userId}`);
      const count = await tx.getRepository(StoredSubscription).countBy({ userId: caller.userId, organisation: caller.organisation });
      if (count >= MAX_SUBSCRIPTIONS)
        throw new Problem('too-many-subscriptions', 409, `You can have at most ${MAX_SUBSCRIPTIONS} subscriptions. Remove one first.`);
      if (dto.webhookId !== undefined && !(await this.addresses.isOwn(tx, dto.webhookId, caller))) {
        throw invalidField('#/webhookId', 'webhook', 'must be a webhook of yours');
      }
      const row = await this.insert(tx, caller, dto, false);
      return viewOf(row, await this.addresses.urlsOfUser(tx, caller.organisation, caller.userId));
    });
  }

  /**
   * Creates the default subscription for the address in the caller's token, once, unless they already get e-mail. Its address is kept in
   * sync with the token until somebody ends it. Call this while holding the account's presence lock.
   */
  async ensureDefault(tx: Tx, caller: Caller): Promise<void> {
    const { userId, organisation, email: address, locale = '' } = caller;
    if (address === undefined) return;
    const subscriptions = tx.getRepository(StoredSubscription);
    const mailed = await subscriptions.findBy({ userId, organisation, channel: 'email' });
    const outdated = mailed.find((each) => each.isDefault && each.address !== address);
    if (outdated !== undefined) await subscriptions.update({ subscriptionId: outdated.subscriptionId }, { address });
    if (!(await claimDefault(tx, userId)) || mailed.length > 0) return;
    await this.insert(tx, caller, { channel: 'email', address, minSeverity: 'warning' }, true);
    const language = locale.split(/[-_]/)[0] ?? '';
    if (isLanguage(language)) await this.recipients.setInitialLanguage(tx, caller, language);
  }

  private async insert(tx: Tx, caller: Caller, dto: SubscriptionDto, isDefault: boolean): Promise<StoredSubscription> {
    const at = this.clock.now();
    const row: StoredSubscription = {
      subscriptionId: newId(),
      userId: caller.userId,
      organisation: caller.organisation,
      roles: caller.roles,
      topics: dto.topics ?? [],
      states: dto.states ?? [],
      minSeverity: dto.minSeverity ?? 'info',
      country: dto.country ?? null,
      forOrganisation: dto.organisation ?? null,
      channel: dto.channel,
      address: dto.address ?? null,
      webhookId: dto.webhookId ?? null,
      digest: dto.digest ?? 'immediate',
      isDefault,
      createdAt: at,
    };
    await tx.getRepository(StoredSubscription).insert(row);
    await recordAudit(tx, { action: 'subscription.create', caller, subject: row.subscriptionId, detail: this.auditDetail(row) }, at);
    return row;
  }

  remove(caller: Caller, subscriptionId: string): Promise<void> {
    return this.transactions.answer(caller, async (tx) => {
      const ended = await deleteSubscription(tx, subscriptionId, caller.userId, caller.organisation);
      if (ended === undefined) throw new Problem('not-found', 404, 'There is no such subscription of yours.');
      const detail = this.auditDetail(ended);
      await recordAudit(tx, { action: 'subscription.remove', caller, subject: subscriptionId, detail }, this.clock.now());
    });
  }

  /** Returns the subscriber's language, or null if the subscription has ended. */
  async languageOf(subscriptionId: string): Promise<Language | null> {
    return (await this.transactions.run(SYSTEM, (tx) => readSubscriptionOwner(tx, subscriptionId)))?.language ?? null;
  }

  /** Ends a subscription through the signed link in a mail, which allows nothing else. Returns null if it had already ended. */
  endByLink(subscriptionId: string): Promise<Language | null> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const owner = await readSubscriptionOwner(tx, subscriptionId);
      const ended = owner && (await deleteSubscription(tx, subscriptionId, owner.userId, owner.organisation));
      if (ended === undefined) return null;
      const detail = { by: 'link', ...this.auditDetail(ended) };
      await recordAudit(tx, { action: 'subscription.remove', caller: SYSTEM, subject: subscriptionId, detail }, this.clock.now());
      return owner?.language ?? null;
    });
  }

  /** Returns the detail for the audit log. A webhook's URL is in the webhook's own audit entry. */
  private auditDetail(row: StoredSubscription): Readonly<Record<string, unknown>> {
    const { topics, states, minSeverity, country, forOrganisation, channel, address, webhookId, digest } = row;
    const chosen = { topics, states, minSeverity, country, forOrganisation, channel, address, webhookId, digest };
    return this.commitments.replaceFields(chosen, 'address');
  }
}

function viewOf(row: StoredSubscription, urls: ReadonlyMap<string, string | null>, isRefused = false): SubscriptionView {
  const {
    subscriptionId,
    topics,
    states,
    minSeverity,
    country,
    forOrganisation: organisation,
    channel,
    webhookId,
    digest,
    isDefault,
  } = row;
  const address = webhookId === null ? row.address : (urls.get(webhookId) ?? null);
  return { subscriptionId, topics, states, minSeverity, country, organisation, channel, address, webhookId, digest, isDefault, isRefused };
}
