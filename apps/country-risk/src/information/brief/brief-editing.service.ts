import { Injectable } from '@nestjs/common';
import { addDays, dayOf, regionMismatchReason } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, newId, Problem } from '@safeguard/platform';
import { countryCode } from '../../country/country.service.js';
import { PassageService } from '../report/passage.service.js';
import { MAX_ENTRIES } from './brief-entry.js';
import type { EntryContent } from './brief-entry.js';
import type { BriefEntryDto, BriefEntryView, CheckedEntriesDto } from './brief.dto.js';
import { entriesOf, entryById, insertEntry, markChecked, markRemoved, updateEntry } from './brief.queries.js';
import { BriefService } from './brief.service.js';

/** Names an entry, and the revision of it that the analyst has read. */
export interface ReadEntry {
  readonly code: string;
  readonly entryId: string;
  readonly revision: number;
}

const noSuchEntry = (): Problem => new Problem('not-found', 404, 'This country’s brief has no such entry, or it was removed.');

/** Analysts' changes to a brief. They change no risk level, so one analyst is enough. */
@Injectable()
export class BriefEditingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly brief: BriefService,
    private readonly passages: PassageService,
    private readonly clock: Clock,
  ) {}

  add(caller: Caller, code: string, input: BriefEntryDto): Promise<BriefEntryView> {
    const country = countryCode(code);
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const entryId = newId();
      if ((await entriesOf(tx, country)).length >= MAX_ENTRIES)
        throw invalidField('#', 'brief-full', `must not exceed the brief's limit of ${String(MAX_ENTRIES)} entries: remove one first`);
      await insertEntry(tx, entryId, country, await this.checkedContent(tx, country, input), caller.userId, at);
      await recordAudit(tx, { action: 'brief.add', caller, subject: country, detail: { entryId, topic: input.topic } }, at);
      return this.viewOf(tx, entryId);
    });
  }

  edit(caller: Caller, read: ReadEntry, input: BriefEntryDto): Promise<BriefEntryView> {
    return this.change(caller, read, 'brief.edit', async (tx) => {
      await updateEntry(tx, read.entryId, await this.checkedContent(tx, read.code, input), caller.userId);
      return this.viewOf(tx, read.entryId);
    });
  }

  check(caller: Caller, read: ReadEntry): Promise<BriefEntryView> {
    return this.change(caller, read, 'brief.check', async (tx, at) => {
      await markChecked(tx, read.entryId, caller.userId, at);
      return this.viewOf(tx, read.entryId);
    });
  }

  /** Checks all of the entries or none. They are locked in the order of their ids, so that two analysts cannot deadlock. */
  checkAll(caller: Caller, code: string, { entries }: CheckedEntriesDto): Promise<void> {
    return this.transactions.answer(caller, async (tx) => {
      for (const { entryId, revision } of entries.toSorted((a, b) => a.entryId.localeCompare(b.entryId)))
        await this.changeIn(tx, caller, { code, entryId, revision }, 'brief.check', (_, at) => markChecked(tx, entryId, caller.userId, at));
    });
  }

  remove(caller: Caller, read: ReadEntry): Promise<void> {
    return this.change(caller, read, 'brief.remove', (tx, at) => markRemoved(tx, read.entryId, caller.userId, at));
  }

  private change<T>(caller: Caller, read: ReadEntry, action: string, write: (tx: Tx, at: Date) => Promise<T>): Promise<T> {
    return this.transactions.answer(caller, (tx) => this.changeIn(tx, caller, read, action, write));
  }

  private async changeIn<T>(tx: Tx, caller: Caller, read: ReadEntry, action: string, write: (tx: Tx, at: Date) => Promise<T>): Promise<T> {
    const { entryId, revision } = read;
    const country = countryCode(read.code);
    const entry = await entryById(tx, entryId, { lock: true });
    if (entry?.country !== country) throw noSuchEntry();
    if (entry.revision !== revision)
      throw new Problem('revision-changed', 412, 'This entry has changed since you read it. Read it again, and send its new revision.');
    const at = this.clock.now();
    const result = await write(tx, at);
    await recordAudit(tx, { action, caller, subject: country, detail: { entryId, revision } }, at);
    return result;
  }

  private async viewOf(tx: Tx, entryId: string): Promise<BriefEntryView> {
    const view = await this.brief.entry(tx, entryId);
    if (view === undefined) throw noSuchEntry();
    return view;
  }

  private async checkedContent(tx: Tx, country: string, input: BriefEntryDto): Promise<EntryContent> {
    const region = input.region ?? null;
    const passageIds = input.passageIds ?? [];
    const outsideSource = input.outsideSource ?? null;
    const mismatch = region === null ? null : regionMismatchReason(country, region);
    if (mismatch !== null) throw invalidField('#/region', 'region', mismatch);
    if (passageIds.length === 0 && outsideSource === null)
      throw invalidField('#/passageIds', 'no-source', 'must name at least one passage, unless outsideSource is given');
    // East of Greenwich it may already be tomorrow.
    if (outsideSource !== null && outsideSource.publishedOn > addDays(dayOf(this.clock.now()), 1))
      throw invalidField('#/outsideSource/publishedOn', 'day', 'must not be in the future');
    const found = await this.passages.find(tx, passageIds);
    if (found.filter(({ report }) => report.countries.includes(country)).length < passageIds.length)
      throw invalidField('#/passageIds', 'foreign-passage', `must name only passages of reports on ${country}`);
    return { topic: input.topic, region, kind: input.kind ?? 'evidence', text: input.text, passageIds, outsideSource };
  }
}
