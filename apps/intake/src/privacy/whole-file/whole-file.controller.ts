import { Readable } from 'node:stream';
import { Controller, Header, Query, StreamableFile } from '@nestjs/common';
import { ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import { caseNumberOf } from '@safeguard/contracts';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
import { zipArchive } from '../subject-export/zip-archive.js';
import { WholeFileQuery } from './whole-file.dto.js';
import { WholeFileService } from './whole-file.service.js';

@Controller('api/returns/:caseRef/whole-file')
export class WholeFileController {
  constructor(private readonly files: WholeFileService) {}

  /**
   * Exports a case with its decisions and documents, for a court or the archive. `index.html` in the ZIP file needs only a browser. The
   * documents may total 2 GB.
   */
  @Read('', { right: 'return.export-file', problems: ['export-too-large', 'identity-unreadable'] })
  @Header('cache-control', 'no-store')
  @ApiProduces('application/zip')
  @ApiOkResponse({ description: 'index.html, the decisions and the documents', schema: { type: 'string', format: 'binary' } })
  async download(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Query() { language = 'en' }: WholeFileQuery,
  ): Promise<StreamableFile> {
    const archive = zipArchive(await this.files.archive(caller, caseRef, language));
    const disposition = `attachment; filename="case-${caseNumberOf(caseRef)}.zip"`;
    return new StreamableFile(Readable.from(archive, { objectMode: false }), { type: 'application/zip', disposition });
  }
}
