import { Action } from '@safeguard/routes';
import { Readable } from 'node:stream';
import { Body, Controller, Get, Header, StreamableFile } from '@nestjs/common';
import { ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidParam } from '@safeguard/platform';
import { ORIGINAL_TYPES } from './original.js';
import { OriginalService } from './original.service.js';
import { ReportUploadService } from './report-upload.service.js';
import { ReportView, reportView } from './report.dto.js';
import { ApiSentFile, sentFile } from './sent-file.decorator.js';

@Controller('api/country-reports/:reportId')
export class OriginalController {
  constructor(
    private readonly originals: OriginalService,
    private readonly uploads: ReportUploadService,
  ) {}

  /** Returns a report's original file. A browser shows a PDF, at the page that `#page=4` names, and only saves the other formats. */
  @Get('original')
  @Allows('country.read')
  // The gateway sets the same headers. These cover requests that bypass it.
  @Header('content-security-policy', "sandbox; default-src 'none'; frame-ancestors 'none'")
  @Header('x-content-type-options', 'nosniff')
  @ApiProduces(...Object.keys(ORIGINAL_TYPES))
  @ApiOkResponse({ schema: { type: 'string', format: 'binary' } })
  @ApiProblems('not-found')
  async download(@CurrentCaller() caller: Caller, @UuidParam('reportId') reportId: string): Promise<StreamableFile> {
    const { type, content } = await this.originals.open(caller, reportId);
    const disposition = `${type === 'application/pdf' ? 'inline' : 'attachment'}; filename="report.${ORIGINAL_TYPES[type]}"`;
    return new StreamableFile(Readable.from(content, { objectMode: false }), { type, disposition });
  }

  /** Adds the file to a report that was stored without it, and replaces the report's reading. Any other file is refused. */
  @Action('original', {
    method: 'put',
    right: 'country-information.write',
    answer: ReportView,
    problems: ['report-refused', 'too-large', 'unsupported-media-type'],
  })
  @ApiSentFile()
  async upload(@CurrentCaller() caller: Caller, @UuidParam('reportId') reportId: string, @Body() file: unknown): Promise<ReportView> {
    return reportView(await this.uploads.uploadAgain(caller, reportId, sentFile(file)));
  }

  /** Reads the stored file again, such as after an upgrade. Assessments that cite a passage that proves misread are marked. */
  @Action('reading', {
    right: 'country-information.write',
    status: 200,
    answer: ReportView,
    idempotent: false,
    problems: ['report-refused'],
  })
  async readAgain(@CurrentCaller() caller: Caller, @UuidParam('reportId') reportId: string): Promise<ReportView> {
    return reportView(await this.uploads.readAgain(caller, reportId));
  }
}
