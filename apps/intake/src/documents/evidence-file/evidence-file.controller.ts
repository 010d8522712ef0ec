import { Body, Controller, Header, Headers, Query, Res } from '@nestjs/common';
import type { StreamableFile } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import type { FastifyReply } from 'fastify';
import { AttachmentsDto, FileListDto, FileListQuery, FileQuery, UploadQuery } from './evidence-file.dto.js';
import type { FileViewDto } from './evidence-file.dto.js';
import { EvidenceFileService } from './evidence-file.service.js';
import { parseFileName } from './file-kind.js';
import { ApiDownload, ApiUpload, download, uploaded } from './file-routes.decorator.js';

/** Serves the documents that support a case's evidence records (docs/concepts/evidence.md). */
@Controller('api/returns/:caseRef/files')
export class EvidenceFileController {
  constructor(private readonly files: EvidenceFileService) {}

  /**
   * Uploads a file to the case as the request body: PDF, JPEG, PNG, WebP, TIFF or HEIC, up to 32 MB. Uploading it again returns the same
   * file.
   */
  @Action('', { right: 'return.evidence', idempotent: false })
  @ApiUpload('case-ended')
  upload(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Headers('content-disposition') named: string | undefined,
    @Query() query: UploadQuery,
    @Body() file: unknown,
  ): Promise<FileViewDto> {
    return this.files.upload(caller, { caseRef, evidenceIds: query.evidence ?? [] }, uploaded(file), parseFileName(named));
  }

  /** Lists the files uploaded to a case, oldest first. */
  @Read('', { right: 'return.read' })
  @Header('cache-control', 'no-store')
  @ApiOkResponse({
    type: FileListDto,
    description: "The case's files, oldest first. Names are shown only for files from the caller's side",
  })
  list(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Query() query: FileListQuery): Promise<FileListDto> {
    return this.files.list(caller, caseRef, query.cursor ?? null);
  }

  /**
   * Downloads the file, for users who work on the case. The access is logged with its purpose. An assessor needs the person's consent
   * (CN-12) for a health report.
   */
  @Read(':fileId', { right: 'return.read-evidence' })
  @ApiDownload('not-consented')
  async read(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @UuidParam('fileId') fileId: string,
    @Query() query: FileQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<StreamableFile> {
    return download(reply, await this.files.read(caller, caseRef, fileId, query.purpose), query.show);
  }

  /**
   * Attaches the file to more evidence records, including records of other cases. Use this for a family's shared document, or for one
   * opinion that covers many cases.
   */
  @Action(':fileId/attachments', { right: 'return.evidence', status: 200, problems: ['case-ended'] })
  @ApiOkResponse({ description: 'fileId, and the number of cases it was attached to' })
  attach(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @UuidParam('fileId') fileId: string,
    @Body() dto: AttachmentsDto,
  ): Promise<{ readonly fileId: string; readonly cases: number }> {
    const to = dto.cases.map(({ caseRef: of, evidenceIds }) => ({ caseRef: of, evidenceIds: evidenceIds ?? [] }));
    return this.files.attach(caller, caseRef, fileId, to);
  }
}
