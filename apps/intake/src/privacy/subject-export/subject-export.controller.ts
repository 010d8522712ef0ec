import { Read } from '@safeguard/routes';
import { Readable } from 'node:stream';
import { Controller, Header, Query, StreamableFile } from '@nestjs/common';
import { ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { portableExport } from './portable-export.js';
import { readableExport } from './readable-export.js';
import { FileToCompare, ReadableExportQuery, SubjectExportQuery } from './subject-export.dto.js';
import { SubjectExportService } from './subject-export.service.js';
import { zipArchive } from './zip-archive.js';

const streamed = (content: AsyncIterable<string | Uint8Array>, type: string, disposition?: string): StreamableFile =>
  new StreamableFile(Readable.from(content, { objectMode: false }), { type, ...(disposition === undefined ? {} : { disposition }) });

/** Handles a person's request for access to their data (docs/concepts/data-protection.md). */
@Controller('api/returns/:caseRef/subject-export')
export class SubjectExportController {
  constructor(private readonly exports: SubjectExportService) {}

  /**
   * Lists this case, then the authority's other cases that may concern the same person. The list is empty if there are no other cases and
   * this case has only one person.
   */
  @Read('others', { right: 'person.export', answer: [FileToCompare], problems: ['identity-unreadable'] })
  @Header('cache-control', 'no-store')
  others(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<FileToCompare[]> {
    return this.exports.casesToCompare(caller, caseRef);
  }

  /** Exports everything recorded about the person, in this case and any others named, in a portable form. */
  @Read('', { right: 'person.export', problems: ['identity-unreadable', 'revision-changed'] })
  @Header('cache-control', 'no-store')
  @ApiOkResponse({ description: 'exportedAt, files' })
  async portable(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Query() asked: SubjectExportQuery): Promise<StreamableFile> {
    return streamed(portableExport(await this.exports.export(caller, caseRef, asked)), 'application/json; charset=utf-8');
  }

  /** Exports everything recorded about the person as a page to read and print. */
  @Read('page', { right: 'person.export', problems: ['identity-unreadable', 'revision-changed'] })
  @Header('cache-control', 'no-store')
  @Header('content-security-policy', "default-src 'none'; sandbox")
  @ApiProduces('text/html')
  @ApiOkResponse({ description: 'A page without scripts', schema: { type: 'string' } })
  async readable(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Query() { language, ...asked }: ReadableExportQuery,
  ): Promise<StreamableFile> {
    return streamed(readableExport(await this.exports.export(caller, caseRef, asked), language), 'text/html; charset=utf-8');
  }

  /**
   * Exports the portable data, the readable page and every document in one archive. The data and the page both mark any damaged document.
   */
  @Read('archive', { right: 'person.export', problems: ['identity-unreadable', 'revision-changed'] })
  @Header('cache-control', 'no-store')
  @ApiProduces('application/zip')
  @ApiOkResponse({ description: 'The documents, record.json and record.html', schema: { type: 'string', format: 'binary' } })
  async archive(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Query() { language, ...asked }: ReadableExportQuery,
  ): Promise<StreamableFile> {
    const files = await this.exports.archive(caller, caseRef, asked, language);
    return streamed(zipArchive(files), 'application/zip', 'attachment; filename="record.zip"');
  }
}
