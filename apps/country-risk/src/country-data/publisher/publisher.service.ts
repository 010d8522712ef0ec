import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import { ProfileChangeService } from '../../country/profile-change.service.js';
import { ProfileService } from '../../country/profile.service.js';
import { SecondAnalystService } from '../../country/second-analyst.service.js';
import { staleOn } from '../../country/staleness.js';
import { IndicatorImportService } from '../indicator/indicator-import.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { AddedPublisher } from './added-publisher.entity.js';
import { indicatorCode, isWithdrawalAsked, ruleOf, settingProblems } from './publisher-rule.js';
import type { PublisherStatus } from './publisher-rule.js';
import { PublisherUploadService } from './publisher-upload.service.js';
import type { NewPublisherDto, PublisherEditionDto, PublisherStatusView } from './publisher.dto.js';
import { findPublisher, updatePublisher } from './publisher.queries.js';

const NO_REQUEST = { withdrawalAskedAt: null, withdrawalAskedBy: null, withdrawalAskedPerson: null, withdrawalReason: null };

function requireStatus({ status }: AddedPublisher, ...allowed: PublisherStatus[]): void {
  if (!allowed.includes(status))
    throw new Problem('publisher-status', 409, `This publisher is ${status}; it must be ${allowed.join(' or ')}.`);
}

/**
 * Manages added publishers. One analyst proposes a publisher and a second confirms it. Withdrawing it also takes two analysts, because that
 * lowers levels.
 */
@Injectable()
export class PublisherService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly changes: ProfileChangeService,
    private readonly uploads: PublisherUploadService,
    private readonly imports: IndicatorImportService,
    private readonly secondAnalyst: SecondAnalystService,
    private readonly clock: Clock,
  ) {}

  /** Stores the settings and the first edition. They have no effect until `confirm` is called. */
  async propose(caller: Caller, dto: NewPublisherDto): Promise<PublisherStatusView> {
    const { publisher, title, dimension, direction, scale, staleAfterMonths, licence, address } = dto;
    const thresholds = { moderate: dto.thresholds.moderate, high: dto.thresholds.high, extreme: dto.thresholds.extreme ?? null };
    const settings = { publisher, title, dimension, direction, thresholds, scale, staleAfterMonths };
    const rules = await this.transactions.run(SYSTEM, async (tx) => (await this.rulebooks.inForce(tx)).content.destination);
    const problems = settingProblems(settings, rules);
    if (problems.length > 0) throw new FieldProblems(problems);
    const publisherId = newId();
    const rule = ruleOf(indicatorCode(title, publisherId), settings);
    const { edition, layout } = await this.uploads.read(caller, dto, { rule, licence, address });
    const proposedAt = this.clock.now();
    if (edition.parsed.values.every(({ referenceEnd }) => staleOn(referenceEnd, staleAfterMonths) <= dayOf(proposedAt))) {
      const detail = 'every value of this edition would already be stale: check the period, or allow more months';
      throw invalidField('#/staleAfterMonths', 'all-stale', detail);
    }
    return this.transactions.answer(caller, async (tx) => {
      await tx.getRepository(AddedPublisher).insert({
        publisherId,
        indicator: rule.code,
        status: 'proposed',
        rule,
        licence,
        address,
        lastLayout: layout,
        firstEdition: edition,
        proposedAt,
        proposedBy: caller.userId,
        proposedPerson: caller.person ?? null,
      });
      await this.uploads.remove(tx, dto.uploadId);
      await this.audit(tx, caller, 'publisher.propose', publisherId, { rule, checksum: edition.checksum });
      return { publisherId, status: 'proposed' };
    });
  }

  /** Activates the publisher and imports its first edition, in one commit. */
  async confirm(caller: Caller, publisherId: string): Promise<PublisherStatusView> {
    const proposed = await this.transactions.run(caller, (tx) => findPublisher(tx, publisherId));
    requireStatus(proposed, 'proposed');
    await this.secondAnalyst.require({ userId: proposed.proposedBy, person: proposed.proposedPerson }, caller);
    return this.transactions.answer(caller, async (tx) => {
      requireStatus(await findPublisher(tx, publisherId, 'lock'), 'proposed');
      await updatePublisher(tx, publisherId, { status: 'active', confirmedBy: caller.userId, confirmedAt: this.clock.now() });
      const { importId } = await this.imports.store(tx, proposed.indicator, proposed.firstEdition, proposed.proposedBy);
      await this.imports.applyIn(tx, caller, importId, { proposer: proposed.proposedBy });
      await this.audit(tx, caller, 'publisher.confirm', publisherId, { indicator: proposed.indicator, importId });
      return { publisherId, status: 'active' };
    });
  }

  /** Reads a later edition into an ordinary import preview, which is then applied like any other. */
  async previewEdition(caller: Caller, publisherId: string, dto: PublisherEditionDto): Promise<{ importId: string }> {
    const publisher = await this.transactions.run(caller, (tx) => findPublisher(tx, publisherId));
    requireStatus(publisher, 'active');
    const { edition, layout } = await this.uploads.read(caller, dto, publisher);
    return this.transactions.answer(caller, async (tx) => {
      await updatePublisher(tx, publisherId, { lastLayout: layout });
      const { importId } = await this.imports.store(tx, publisher.indicator, edition, caller.userId);
      await this.uploads.remove(tx, dto.uploadId);
      const detail = { source: publisher.indicator, checksum: edition.checksum, values: edition.parsed.values.length };
      await this.audit(tx, caller, 'indicator.preview', importId, detail);
      return { importId };
    });
  }

  /**
   * Withdraws a publisher. One analyst can discard a proposal. For an active publisher, the first call requests the withdrawal and a second
   * analyst's call completes it.
   */
  async withdraw(caller: Caller, publisherId: string, reason: string): Promise<PublisherStatusView> {
    const at = this.clock.now();
    const requesterOf = (publisher: AddedPublisher): string | null =>
      isWithdrawalAsked(publisher, at) ? publisher.withdrawalAskedBy : null;
    const read = await this.transactions.run(caller, (tx) => findPublisher(tx, publisherId));
    requireStatus(read, 'proposed', 'active');
    const requester = requesterOf(read);
    if (requester !== null) await this.secondAnalyst.require({ userId: requester, person: read.withdrawalAskedPerson }, caller);
    return this.transactions.answer(caller, async (tx) => {
      const publisher = await findPublisher(tx, publisherId, 'lock');
      requireStatus(publisher, read.status);
      if (requesterOf(publisher) !== requester)
        throw new Problem('publisher-status', 409, 'Another analyst has changed this publisher. Reload it and try again.');
      const { indicator, status } = publisher;
      if (status === 'active' && requester === null) {
        const request = { withdrawalAskedAt: at, withdrawalAskedBy: caller.userId, withdrawalAskedPerson: caller.person ?? null };
        await updatePublisher(tx, publisherId, { ...request, withdrawalReason: reason });
        await this.audit(tx, caller, 'publisher.ask-withdrawal', publisherId, { indicator });
        return { publisherId, status };
      }
      const countries = [...(await this.profiles.all(tx))]
        .filter(([, { indicators }]) => indicators.some((value) => value.indicator === indicator))
        .map(([country]) => country);
      await this.changes.change(tx, countries, { cause: 'publisher-withdrawn', by: caller, proposer: requester ?? undefined }, () =>
        updatePublisher(tx, publisherId, { status: 'withdrawn', withdrawnBy: caller.userId, withdrawnAt: at, withdrawalReason: reason }),
      );
      await this.audit(tx, caller, 'publisher.withdraw', publisherId, { indicator });
      return { publisherId, status: 'withdrawn' };
    });
  }

  /** Cancels a withdrawal request. One analyst is enough, because the levels stay as they are. */
  async cancelWithdrawal(caller: Caller, publisherId: string): Promise<PublisherStatusView> {
    return this.transactions.answer(caller, async (tx) => {
      const publisher = await findPublisher(tx, publisherId, 'lock');
      requireStatus(publisher, 'active');
      await updatePublisher(tx, publisherId, NO_REQUEST);
      await this.audit(tx, caller, 'publisher.keep', publisherId, { indicator: publisher.indicator });
      return { publisherId, status: 'active' };
    });
  }

  private async audit(tx: Tx, caller: Caller, action: string, subject: string, detail: Record<string, unknown>): Promise<void> {
    await recordAudit(tx, { action, caller, subject, detail }, this.clock.now());
  }
}
