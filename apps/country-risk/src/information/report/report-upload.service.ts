import { createHash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { DAY_MS, dayOf } from '@safeguard/contracts';
import { Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, invalidField, Problem } from '@safeguard/platform';
import { Semaphore } from 'async-mutex';
import type { ReadFile, ReportText } from '../reading/passage.js';
import { RefusedReport } from '../reading/refused-report.js';
import { ReportReader } from '../reading/report-reader.service.js';
import { EditionService } from './edition.service.js';
import { OriginalService } from './original.service.js';
import { otherCountryOf } from './other-country.js';
import { ReadingService } from './reading.service.js';
import type { ReportUploadQuery } from './report.dto.js';
import { CountryReport } from './report.entity.js';
import { isInUse } from './report.js';
import type { Report, ReportDescription } from './report.js';
import { ReportService } from './report.service.js';

const invalid = (field: string, rule: string, detail: string): Problem => invalidField(`?${field}`, rule, detail);

const checksumOf = (file: Buffer): string => createHash('sha256').update(file).digest('hex');

function describe(query: ReportUploadQuery, file: Buffer): ReportDescription {
  const { publisher, title, publishedOn, language = 'en', country, licence = null, address = null } = query;
  return {
    publisher: publisher.trim(),
    title: title.trim(),
    publishedOn,
    language,
    countries: [...new Set(country)],
    licence,
    address,
    checksum: checksumOf(file),
    feedPath: null,
    feedPublication: null,
  };
}

function refuseUnfitSuccessor(earlier: Report, later: Report, countries: readonly string[]): void {
  if (earlier.status === 'replaced') throw new Problem('report-status', 409, 'That report is already replaced. Replace its successor.');
  if (earlier.reportId === later.reportId || later.status !== 'current')
    throw invalid('replaces', 'same-edition', 'This file is already stored as that report or an outdated one. Upload the newer edition.');
  if (!earlier.countries.every((country) => countries.includes(country)))
    throw invalid('replaces', 'other-country', `The replaced report is about ${earlier.countries.join(', ')}. Name all of its countries.`);
  if (later.publishedOn < earlier.publishedOn)
    throw invalid('publishedOn', 'older-edition', `The replaced report is of ${earlier.publishedOn}. A new edition cannot be older.`);
}

/** A passage rarely names its country, so a misfiled report would be cited as evidence about the wrong one. */
function refuseOtherCountry({ countries, language }: ReportDescription, { passages }: ReportText): void {
  const other = otherCountryOf(passages, countries, language);
  if (other === undefined) return;
  const detail = `The text seems to be about ${other}, and hardly names ${countries.join(', ')}. Check the file, or send countryConfirmed=true.`;
  throw invalid('countryConfirmed', 'country-not-named', detail);
}

/** Turns an analyst's file into a searchable report. */
@Injectable()
export class ReportUploadService {
  /** Further uploads wait unread, so that memory holds two files at most. */
  private readonly turns = new Semaphore(2);

  constructor(
    private readonly transactions: Transactions,
    private readonly reader: ReportReader,
    private readonly reports: ReportService,
    private readonly editions: EditionService,
    private readonly readings: ReadingService,
    private readonly originals: OriginalService,
    private readonly clock: Clock,
  ) {}

  async upload(caller: AccessContext, query: ReportUploadQuery, body: AsyncIterable<Buffer>): Promise<Report> {
    // The extra day allows for publishers in earlier time zones.
    if (query.publishedOn > dayOf(new Date(this.clock.now().getTime() + DAY_MS)))
      throw invalid('publishedOn', 'not-in-future', 'The date of publication is in the future.');
    return this.inTurn(body, async (file) => {
      const description = describe(query, file);
      const text = await this.read(file);
      if (query.countryConfirmed !== 'true') refuseOtherCountry(description, text);
      return this.transactions.run(caller, async (tx) => {
        await this.editions.lock(tx);
        const earlier = query.replaces === undefined ? undefined : await this.reports.find(tx, query.replaces);
        const report = await this.store(tx, caller, description, text);
        if (earlier === undefined || earlier.replacedBy === report.reportId) return report;
        refuseUnfitSuccessor(earlier, report, description.countries);
        await this.editions.replace(tx, caller, earlier, report.reportId);
        return report;
      });
    });
  }

  /** Takes the file of a stored report, and no other. */
  async uploadAgain(caller: AccessContext, reportId: string, body: AsyncIterable<Buffer>): Promise<Report> {
    const { checksum } = await this.reports.read(caller, reportId);
    return this.inTurn(body, (file) => {
      if (checksumOf(file) === checksum) return this.replaceReading(caller, reportId, file);
      const detail = 'This is not the file that the report was read from. Choose that file, or upload this one as a newer edition.';
      throw new Problem('report-refused', 422, detail, { reason: 'other-file' });
    });
  }

  async readAgain(caller: AccessContext, reportId: string): Promise<Report> {
    const { content } = await this.originals.open(caller, reportId);
    return this.inTurn(content, (file) => this.replaceReading(caller, reportId, file));
  }

  private inTurn(body: AsyncIterable<Buffer>, work: (file: Buffer) => Promise<Report>): Promise<Report> {
    return this.turns.runExclusive(async () => {
      const chunks = await Array.fromAsync(body);
      return work(Buffer.concat(chunks.splice(0)));
    });
  }

  private async replaceReading(caller: AccessContext, reportId: string, file: Buffer): Promise<Report> {
    const text = await this.read(file);
    return this.transactions.run(caller, async (tx) => {
      await this.editions.lock(tx);
      return this.readings.replace(tx, caller, await this.reports.find(tx, reportId), text);
    });
  }

  private async read(file: Buffer): Promise<ReadFile> {
    try {
      return await this.reader.read(file);
    } catch (error) {
      if (error instanceof RefusedReport) throw new Problem('report-refused', 422, error.message, { reason: error.reason });
      throw error;
    }
  }

  /**
   * Stores the file for the countries that do not have it yet. An existing report never gains a country, because withdrawing it there would
   * withdraw it everywhere. A withdrawn report does not count, so that an analyst can correct a title or date by uploading it again.
   * Every stored copy of the file gets the new reading.
   */
  private async store(tx: Tx, caller: AccessContext, description: ReportDescription, text: ReadFile): Promise<Report> {
    const copies: Report[] = [];
    for (const copy of await tx.getRepository(CountryReport).findBy({ checksum: description.checksum }))
      copies.push(await this.readings.replace(tx, caller, copy, text));
    const counted = copies.filter((report) => isInUse(report) || report.status === 'replaced');
    const stored = description.countries.map((country) => counted.find((report) => report.countries.includes(country)));
    const countries = description.countries.filter((_, index) => stored[index] === undefined);
    if (stored[0] !== undefined && countries.length === 0) return stored[0];
    return this.editions.add(tx, caller, { ...description, countries }, text);
  }
}
