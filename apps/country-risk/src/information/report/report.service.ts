import { Injectable } from '@nestjs/common';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { ArrayContains } from 'typeorm';
import { countryCode } from '../../country/country.service.js';
import { EditionService } from './edition.service.js';
import { reportView } from './report.dto.js';
import type { ReportView } from './report.dto.js';
import { CountryReport } from './report.entity.js';
import { isInUse } from './report.js';
import type { Report } from './report.js';

/** Lists reports, withdraws them and keeps them in use. */
@Injectable()
export class ReportService {
  constructor(
    private readonly transactions: Transactions,
    private readonly editions: EditionService,
    private readonly clock: Clock,
  ) {}

  /** Returns a country's reports: those in use first, then the newest first. */
  async ofCountry(tx: Tx, code: string): Promise<Report[]> {
    const reports = await tx
      .getRepository(CountryReport)
      .find({ where: { countries: ArrayContains([countryCode(code)]) }, order: { publishedOn: 'DESC', reportId: 'DESC' } });
    return reports.sort((a, b) => Number(isInUse(b)) - Number(isInUse(a)));
  }

  async find(tx: Tx, reportId: string): Promise<Report> {
    const report = await tx.getRepository(CountryReport).findOneBy({ reportId });
    if (report === null) throw new Problem('not-found', 404, 'There is no such report.');
    return report;
  }

  list(caller: AccessContext, code: string): Promise<Report[]> {
    return this.transactions.run(caller, (tx) => this.ofCountry(tx, code));
  }

  read(caller: AccessContext, reportId: string): Promise<Report> {
    return this.transactions.run(caller, (tx) => this.find(tx, reportId));
  }

  withdraw(caller: AccessContext, reportId: string, reason: string): Promise<ReportView> {
    return this.transactions.answer(caller, async (tx) => {
      await this.editions.lock(tx);
      const report = await this.find(tx, reportId);
      if (report.status !== 'current') throw new Problem('report-status', 409, `The report is already ${report.status}.`);
      return reportView(await this.editions.withdraw(tx, caller, report, reason));
    });
  }

  keepInUse(caller: AccessContext, reportId: string, keptInUse: boolean): Promise<Report> {
    return this.transactions.run(caller, async (tx) => {
      await this.editions.lock(tx);
      const report = await this.find(tx, reportId);
      if (report.status === 'current')
        throw new Problem('report-status', 409, 'The report is current. To take it out of use, withdraw or replace it.');
      if (report.keptInUse === keptInUse) return report;
      await tx.getRepository(CountryReport).update(reportId, { keptInUse });
      const action = keptInUse ? 'country-report.keep' : 'country-report.retire';
      await recordAudit(tx, { action, caller, subject: report.reportId, detail: {} }, this.clock.now());
      return { ...report, keptInUse };
    });
  }
}
