import { Readable } from 'node:stream';
import { Body, Controller, Get, Header, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiBody, ApiConsumes, ApiCreatedResponse, ApiOkResponse, ApiProduces, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, Problem, UuidPipe } from '@safeguard/platform';
import { AppliedImportDto, ExportPageDto, ExportQuery, PackageQuery, PartnerImportDto, partnerImportView } from './partner-import.dto.js';
import { PartnerImportService } from './partner-import.service.js';

/** The type of a file whose form its content says; `application/json` is read as a record of this API. */
export const PARTNER_FILE = { url: '/api/partners/imports', contentTypes: ['application/octet-stream'], limitBytes: 16 * 1024 * 1024 };

/** The directory in the form of Open Referral HSDS 3.0. */
@ApiTags('partners')
@Controller('api/partners')
export class PartnerImportController {
  constructor(private readonly imports: PartnerImportService) {}

  /** Organisations with locations and services, to be kept or sent to another directory. Vetting, conflicts and addresses stay here. */
  @Get('export')
  @Allows('partner.exchange')
  @ApiOkResponse({ type: ExportPageDto })
  @ApiProblems('bad-cursor')
  export(@CurrentCaller() caller: Caller, @Query() query: ExportQuery): Promise<object> {
    return this.imports.export(caller, query);
  }

  /** The same as a tabular data package: a ZIP with a CSV file a table. All of it at once. */
  @Get('export/package')
  @Allows('partner.exchange')
  @Header('content-type', 'application/zip')
  @Header('content-disposition', 'attachment; filename="partners-hsds-3.0.zip"')
  @ApiProduces('application/zip')
  @ApiOkResponse({ schema: { type: 'string', format: 'binary' } })
  exportPackage(@CurrentCaller() caller: Caller, @Query() { country }: PackageQuery): Promise<Buffer> {
    return this.imports.exportPackage(caller, country);
  }

  /**
   * Reads HSDS 3.0 organisations, as JSON (one, a list, or a page with `contents`) or as a zipped package of CSV files, and says what would be new, changed and refused.
   * Nothing is written to the directory.
   */
  @Post('imports')
  @Allows('partner.exchange')
  @ApiConsumes(...PARTNER_FILE.contentTypes)
  @ApiBody({ schema: { type: 'string', format: 'binary' } })
  @ApiCreatedResponse({ type: PartnerImportDto })
  @ApiProblems('unreadable-body', 'invalid-fields', 'too-large', 'unsupported-media-type', 'service-unavailable')
  async preview(@CurrentCaller() caller: Caller, @Body() file: unknown): Promise<PartnerImportDto> {
    if (!(file instanceof Readable)) throw new Problem('unsupported-media-type', 415, 'Send the file as application/octet-stream.');
    return partnerImportView(await this.imports.preview(caller, file as AsyncIterable<Uint8Array>));
  }

  /** The preview again, against the directory as it is now. */
  @Get('imports/:importId')
  @Allows('partner.exchange')
  @ApiOkResponse({ type: PartnerImportDto })
  @ApiProblems('not-found')
  async read(@CurrentCaller() caller: Caller, @Param('importId', UuidPipe) importId: string): Promise<PartnerImportDto> {
    return partnerImportView(await this.imports.read(caller, importId));
  }

  /** Applies it: every organisation that is not refused, or nothing. New partners are invited and wait for their vetting. */
  @Post('imports/:importId/application')
  @HttpCode(200)
  @Allows('partner.exchange')
  @Idempotent()
  @ApiOkResponse({ type: AppliedImportDto })
  @ApiProblems('not-found', 'capacity-below-held')
  apply(@CurrentCaller() caller: Caller, @Param('importId', UuidPipe) importId: string): Promise<AppliedImportDto> {
    return this.imports.apply(caller, importId);
  }
}
