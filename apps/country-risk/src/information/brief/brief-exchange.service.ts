import { Injectable } from '@nestjs/common';
import { addDays, dayOf, regionMismatchReason } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, newId } from '@safeguard/platform';
import { countryCode } from '../../country/country.service.js';
import { digestOf } from '../../rulebook/canonical.js';
import { PassageService } from '../report/passage.service.js';
import { BRIEF_FORMAT, MAX_ENTRIES } from './brief-entry.js';
import { entryInFile, importedEntry, isExportable } from './brief-file.js';
import type { BriefFileDto, BriefImportView } from './brief.dto.js';
import { entriesOf, everyEntryOf, insertImported } from './brief.queries.js';

function refuseUnfit(file: BriefFileDto, country: string, latestDay: string): void {
  if (file.country !== country) {
    const detail = `must be ${country}: this is the brief for ${file.country}, so import it on that country's page`;
    throw invalidField('#/country', 'other-country', detail);
  }
  const problems = file.entries.flatMap(({ region, sources }, index) => {
    const entry = `#/entries/${String(index)}`;
    const mismatch = region == null ? null : regionMismatchReason(country, region);
    return [
      ...(mismatch === null ? [] : [{ pointer: `${entry}/region`, rule: 'region', detail: mismatch }]),
      ...sources.flatMap(({ publishedOn }, at) =>
        publishedOn > latestDay
          ? [{ pointer: `${entry}/sources/${String(at)}/publishedOn`, rule: 'day', detail: 'must not be in the future' }]
          : [],
      ),
    ];
  });
  if (problems.length > 0) throw new FieldProblems(problems);
}

/** Passes briefs between offices. An imported entry cannot be cited until one of this office's analysts has checked it. */
@Injectable()
export class BriefExchangeService {
  constructor(
    private readonly transactions: Transactions,
    private readonly passages: PassageService,
    private readonly clock: Clock,
  ) {}

  export(caller: Caller, code: string): Promise<BriefFileDto> {
    const country = countryCode(code);
    return this.transactions.run(caller, async (tx) => {
      const entries = (await entriesOf(tx, country)).filter(isExportable);
      const passages = await this.passages.find(tx, [...new Set(entries.flatMap(({ passageIds }) => passageIds))]);
      return { format: BRIEF_FORMAT, country, entries: entries.map((entry) => entryInFile(entry, passages)) };
    });
  }

  /** Adds all new entries or none. An entry is known by its text. */
  import(caller: Caller, code: string, file: BriefFileDto): Promise<BriefImportView> {
    const country = countryCode(code);
    const at = this.clock.now();
    // East of Greenwich it may already be tomorrow.
    refuseUnfit(file, country, addDays(dayOf(at), 1));
    return this.transactions.answer(caller, async (tx) => {
      const stored = await everyEntryOf(tx, country);
      const known = new Set(stored.flatMap(({ text, importDigest }) => [digestOf(text), importDigest]));
      const entries = file.entries.map(importedEntry).filter(({ digest }) => !known.has(digest));
      if (stored.filter(({ isRemoved }) => !isRemoved).length + entries.length > MAX_ENTRIES) {
        const detail = `must not exceed the brief's limit of ${String(MAX_ENTRIES)} entries: remove some from the brief or the file`;
        throw invalidField('#/entries', 'brief-full', detail);
      }
      // Entries of the same instant are listed by id, so ascending ids keep the file's order.
      const ids = entries.map(() => newId()).sort();
      const identified = entries.map((entry, index) => ({ ...entry, entryId: ids[index] ?? newId() }));
      const added = await insertImported(tx, country, identified, caller.userId, at);
      await recordAudit(tx, { action: 'brief.import', caller, subject: country, detail: { added } }, at);
      return { added, known: file.entries.length - added };
    });
  }
}
