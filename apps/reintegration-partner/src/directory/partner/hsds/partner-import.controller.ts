import { Action, Read } from '@safeguard/routes';
import { Readable } from 'node:stream';
import { Body, Controller, Header, Query } from '@nestjs/common';
import { ApiBody, ApiConsumes, ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Problem, UuidParam } from '@safeguard/platform';
import { EncodingQuery } from '@safeguard/uploads';
import { AppliedImportDto, ExportPageDto, ExportQuery, PackageQuery, PartnerImportDto, partnerImportView } from './partner-import.dto.js';
import { PartnerImportService } from './partner-import.service.js';

/** Files are sent as octet streams and recognised by their content, because `application/json` would be parsed as an API request. */
export const PARTNER_FILE = { url: '/api/partners/imports', contentTypes: ['application/octet-stream'], limitBytes: 16 * 1024 * 1024 };

/** Imports and exports the directory as Open Referral HSDS 3.0. */
@Controller('api/partners')
export class PartnerImportController {
  constructor(private readonly imports: PartnerImportService) {}

  /**
   * Exports organisations with their locations and services, for archiving or another directory. Vetting, conflicts and addresses are not
   * exported.
   */
  @Read('export', { right: 'partner.exchange', answer: ExportPageDto, problems: ['bad-cursor'] })
  export(@CurrentCaller() caller: Caller, @Query() query: ExportQuery): Promise<object> {
    return this.imports.export(caller, query);
  }

  /** Exports the whole directory at once as a tabular data package: a ZIP with one CSV file per table. */
  @Read('export/package', { right: 'partner.exchange' })
  @Header('content-type', 'application/zip')
  @Header('content-disposition', 'attachment; filename="partners-hsds-3.0.zip"')
  @ApiProduces('application/zip')
  @ApiOkResponse({ schema: { type: 'string', format: 'binary' } })
  exportPackage(@CurrentCaller() caller: Caller, @Query() { country }: PackageQuery): Promise<Buffer> {
    return this.imports.exportPackage(caller, country);
  }

  /**
   * Previews an import of HSDS 3.0 organisations: which would be new, changed or refused. Send JSON (one organisation, a list, or a page
   * with `contents`) or a zipped package of CSV files. Nothing is written to the directory.
   */
  @Action('imports', {
    right: 'partner.exchange',
    answer: PartnerImportDto,
    idempotent: false,
    problems: ['unreadable-body', 'invalid-fields', 'too-large', 'unsupported-media-type', 'service-unavailable'],
  })
  @ApiConsumes(...PARTNER_FILE.contentTypes)
  @ApiBody({ schema: { type: 'string', format: 'binary' } })
  async preview(@CurrentCaller() caller: Caller, @Query() { encoding }: EncodingQuery, @Body() file: unknown): Promise<PartnerImportDto> {
    if (!(file instanceof Readable)) throw new Problem('unsupported-media-type', 415, 'Send the file as application/octet-stream.');
    return partnerImportView(await this.imports.preview(caller, file as AsyncIterable<Uint8Array>, encoding));
  }

  /** Repeats the preview of a partner import against the current directory. */
  @Read('imports/:importId', { right: 'partner.exchange', answer: PartnerImportDto })
  async read(@CurrentCaller() caller: Caller, @UuidParam('importId') importId: string): Promise<PartnerImportDto> {
    return partnerImportView(await this.imports.read(caller, importId));
  }

  /** Imports all organisations that are not refused, in one transaction. New partners start as invited and await vetting. */
  @Action('imports/:importId/application', {
    right: 'partner.exchange',
    status: 200,
    answer: AppliedImportDto,
    problems: ['capacity-below-held'],
  })
  apply(@CurrentCaller() caller: Caller, @UuidParam('importId') importId: string): Promise<AppliedImportDto> {
    return this.imports.apply(caller, importId);
  }
}
