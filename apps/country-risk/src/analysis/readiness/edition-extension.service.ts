import { Injectable } from '@nestjs/common';
import { dayOf, HOUR_MS } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import { IsNull, MoreThan } from 'typeorm';
import { isSameEdition } from '../../country/edition-extension.js';
import type { EditionKey } from '../../country/edition-extension.js';
import { ProfileChangeService } from '../../country/profile-change.service.js';
import { ProfileService } from '../../country/profile.service.js';
import { SecondAnalystService } from '../../country/second-analyst.service.js';
import { SourcesService } from '../../country-data/indicator/sources.service.js';
import { ReviewService } from '../../review/review.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { annualEditions, EXTENSION_NOTICE_DAYS } from './annual-editions.js';
import type { AnnualEdition } from './annual-editions.js';
import { EditionExtensionEntity } from './edition-extension.entity.js';
import type { AnnualEditionView, EditionConfirmationDto, EditionConfirmationView } from './edition.dto.js';

/**
 * A first confirmation expires, so that both analysts see the same situation. The database enforces the same limit
 * (`edition_extension_in_time`).
 */
const LAPSES_AFTER_MS = 72 * HOUR_MS;

type Extendable = AnnualEdition & { readonly next: NonNullable<AnnualEdition['next']> };

const refused = (rule: string, detail: string): FieldProblems => invalidField('#/edition', rule, detail);

const pendingFor = (edition: AnnualEdition, pending: readonly EditionExtensionEntity[]): EditionExtensionEntity | undefined =>
  pending.find((one) => isSameEdition(one, edition) && one.months === edition.next?.months);

/** Keeps an annual edition in use while its publisher is late with the next edition. */
@Injectable()
export class EditionExtensionService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly changes: ProfileChangeService,
    private readonly reviews: ReviewService,
    private readonly secondAnalyst: SecondAnalystService,
    private readonly sources: SourcesService,
    private readonly clock: Clock,
  ) {}

  async list(tx: Tx, caller: Caller): Promise<AnnualEditionView[]> {
    const allPending = await this.pending(tx);
    return (await this.editions(tx)).map((edition) => {
      const first = pendingFor(edition, allPending);
      const pending = first && {
        source: first.source,
        lapsesAt: new Date(first.askedAt.getTime() + LAPSES_AFTER_MS),
        isOwn: first.askedBy === caller.userId,
      };
      return { ...edition, countries: edition.countries.length, pending: pending ?? null };
    });
  }

  /** Stores the first analyst's confirmation. A second analyst's confirmation within 72 hours extends the edition. */
  async confirm(caller: Caller, confirmation: EditionConfirmationDto): Promise<EditionConfirmationView> {
    const { edition, first } = await this.transactions.run(caller, async (tx) => {
      const found = await this.extendable(tx, confirmation);
      return { edition: found, first: pendingFor(found, await this.pending(tx)) };
    });
    if (first !== undefined) await this.secondAnalyst.require({ userId: first.askedBy, person: first.askedPerson }, caller);
    const { publisher, referenceEnd, next, laterEditions } = edition;
    const { source } = confirmation;
    const warning = laterEditions.length === 0 ? {} : { laterEditions };
    return this.transactions.answer(caller, async (tx) => {
      const extensionId = first?.extensionId ?? newId();
      if (first === undefined) await this.requestExtension(tx, caller, extensionId, edition, source);
      else await this.extend(tx, caller, first, edition, source);
      const action = first === undefined ? 'edition.ask-extension' : 'edition.extend';
      const detail = { publisher, edition: edition.edition, referenceEnd, ...next, ...warning };
      await recordAudit(tx, { action, caller, subject: extensionId, detail }, this.clock.now());
      return { isExtended: first !== undefined, ...next, ...warning };
    });
  }

  private async requestExtension(tx: Tx, caller: Caller, extensionId: string, found: Extendable, source: string): Promise<void> {
    const { publisher, edition, referenceEnd, indicators, next } = found;
    await tx.getRepository(EditionExtensionEntity).insert({
      extensionId,
      publisher,
      edition,
      referenceEnd,
      indicators: [...indicators],
      months: next.months,
      source,
      askedBy: caller.userId,
      askedPerson: caller.person ?? null,
      askedAt: this.clock.now(),
    });
  }

  private async extend(tx: Tx, caller: Caller, first: EditionExtensionEntity, edition: Extendable, source: string): Promise<void> {
    await this.changes.change(tx, edition.countries, { cause: 'extension', by: caller }, async () => {
      // Read again under the profile locks: another analyst may have confirmed, or imported the next edition.
      const confirmedAt = this.clock.now();
      if (pendingFor(await this.extendable(tx, edition), await this.pending(tx))?.extensionId !== first.extensionId)
        throw new Problem('revision-changed', 412, 'The first confirmation has lapsed or was completed. Read the readiness list again.');
      await tx
        .getRepository(EditionExtensionEntity)
        .update(first.extensionId, { confirmedBy: caller.userId, confirmedSource: source, confirmedAt });
    });
    await this.reviews.renewEndingOn(
      tx,
      edition.countries.map((country) => ({ country, day: edition.staleOn })),
    );
  }

  private async extendable(tx: Tx, key: EditionKey): Promise<Extendable> {
    const edition = (await this.editions(tx)).find((one) => isSameEdition(one, key));
    if (edition === undefined) throw refused('not-newest', 'is not the newest annual edition on file: choose one from the readiness list');
    if (edition.status === 'current')
      throw refused('not-due', `expires on ${edition.staleOn}: confirm it in the ${String(EXTENSION_NOTICE_DAYS)} days before`);
    if (edition.next === null) throw refused('extension-limit', 'cannot be extended by more than twelve months: import a newer edition');
    return { ...edition, next: edition.next };
  }

  private async editions(tx: Tx): Promise<AnnualEdition[]> {
    const { destination } = (await this.rulebooks.inForce(tx)).content;
    return annualEditions(await this.profiles.all(tx), destination, this.sources.list(), dayOf(this.clock.now()));
  }

  private pending(tx: Tx): Promise<EditionExtensionEntity[]> {
    const where = { confirmedAt: IsNull(), askedAt: MoreThan(new Date(this.clock.now().getTime() - LAPSES_AFTER_MS)) };
    return tx.getRepository(EditionExtensionEntity).find({ where, order: { askedAt: 'ASC', extensionId: 'ASC' } });
  }
}
