import { Body, Controller, Param, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { PassageService } from './passage.service.js';
import { ReportUploadService } from './report-upload.service.js';
import {
  KeptInUseDto,
  PassageInContextView,
  ReportListView,
  ReportUploadQuery,
  ReportView,
  reportView,
  ReportWithdrawalDto,
} from './report.dto.js';
import { ReportService } from './report.service.js';
import { ApiSentFile, sentFile } from './sent-file.decorator.js';

@Controller('api')
export class CountryReportController {
  constructor(
    private readonly reports: ReportService,
    private readonly uploads: ReportUploadService,
    private readonly passages: PassageService,
  ) {}

  /**
   * Adds a report from a PDF, DOCX or HTML file of at most 32 MB and 1,500 pages, and answers once it can be searched. The same file twice
   * for a country is one report, whose reading it replaces.
   */
  @Action('country-reports', {
    right: 'country-information.write',
    answer: ReportView,
    idempotent: false,
    problems: ['report-refused', 'report-status', 'not-found', 'too-large', 'unsupported-media-type'],
  })
  @ApiSentFile()
  async upload(@CurrentCaller() caller: Caller, @Query() query: ReportUploadQuery, @Body() file: unknown): Promise<ReportView> {
    return reportView(await this.uploads.upload(caller, query, sentFile(file)));
  }

  /** Lists a country's reports, including the replaced and withdrawn ones. */
  @Read('countries/:code/reports', { right: 'country.read', answer: ReportListView })
  async list(@CurrentCaller() caller: Caller, @Param('code') code: string): Promise<ReportListView> {
    return { items: (await this.reports.list(caller, code)).map(reportView) };
  }

  /** Returns a report's publisher, date and status. */
  @Read('country-reports/:reportId', { right: 'country.read', answer: ReportView })
  async read(@CurrentCaller() caller: Caller, @UuidParam('reportId') reportId: string): Promise<ReportView> {
    return reportView(await this.reports.read(caller, reportId));
  }

  /** Returns a passage with its neighbours, also if its report is replaced or withdrawn. */
  @Read('country-reports/passages/:passageId', { right: 'country.read', answer: PassageInContextView })
  passage(@CurrentCaller() caller: Caller, @UuidParam('passageId') passageId: string): Promise<PassageInContextView> {
    return this.passages.inContext(caller, passageId);
  }

  /** Takes a report out of the search. Assessments that cite it are marked, and its passages stay readable. */
  @Action('country-reports/:reportId/withdrawal', {
    right: 'country-information.write',
    status: 200,
    answer: ReportView,
    problems: ['report-status'],
  })
  withdraw(
    @CurrentCaller() caller: Caller,
    @UuidParam('reportId') reportId: string,
    @Body() { reason }: ReportWithdrawalDto,
  ): Promise<ReportView> {
    return this.reports.withdraw(caller, reportId, reason);
  }

  /** Sets whether searches still cover a withdrawn or replaced report. Its status stays as it is. */
  @Action('country-reports/:reportId/kept-in-use', {
    method: 'put',
    right: 'country-information.write',
    answer: ReportView,
    problems: ['report-status'],
  })
  async keepInUse(
    @CurrentCaller() caller: Caller,
    @UuidParam('reportId') reportId: string,
    @Body() { keptInUse }: KeptInUseDto,
  ): Promise<ReportView> {
    return reportView(await this.reports.keepInUse(caller, reportId, keptInUse));
  }
}
