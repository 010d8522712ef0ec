import { Body, Controller, Header, Headers, Query, Res } from '@nestjs/common';
import type { StreamableFile } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import type { FastifyReply } from 'fastify';
import { ReferralId } from '../../referral/referral-route.decorator.js';
import { FileListDto, ReferralFileQuery } from './evidence-file.dto.js';
import type { FileViewDto } from './evidence-file.dto.js';
import { parseFileName } from './file-kind.js';
import { ApiDownload, ApiUpload, download, uploaded } from './file-routes.decorator.js';
import { ReferralDocuments } from './referral-document.service.js';

@Controller('api/referrals/:referralId/files')
export class ReferralDocumentController {
  constructor(private readonly documents: ReferralDocuments) {}

  /** Adds a file to a referral, with the same formats and size limit as for a return. Uploading it again returns the same file. */
  @Action('', { right: 'referral.record', idempotent: false })
  @ApiUpload('referral-closed')
  upload(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Headers('content-disposition') named: string | undefined,
    @Body() file: unknown,
  ): Promise<FileViewDto> {
    return this.documents.upload(caller, referralId, () => uploaded(file), parseFileName(named));
  }

  /** Lists the files that you may open, oldest first. */
  @Read('', { right: 'referral.read', answer: FileListDto, problems: ['identity-unreadable'] })
  @Header('cache-control', 'no-store')
  list(@CurrentCaller() caller: Caller, @ReferralId() referralId: string): Promise<FileListDto> {
    return this.documents.list(caller, referralId);
  }

  /** Downloads a file, and logs the access. */
  @Read(':fileId', { right: 'referral.read-file' })
  @ApiDownload()
  async read(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @UuidParam('fileId') fileId: string,
    @Query() { purpose, show }: ReferralFileQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<StreamableFile> {
    return download(reply, await this.documents.read(caller, referralId, fileId, purpose), show);
  }
}
