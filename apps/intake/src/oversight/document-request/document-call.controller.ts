import { Readable } from 'node:stream';
import { Body, Controller, Get, Param, Post, Query, Res, StreamableFile } from '@nestjs/common';
import { ApiBody, ApiConsumes, ApiCreatedResponse, ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, Problem, UuidPipe } from '@safeguard/platform';
import type { FastifyReply } from 'fastify';
import { DOCUMENT_HEADERS, UPLOAD_CONTENT_TYPES } from '../../documents/evidence-file/file-routes.decorator.js';
import { FileQuery } from '../../documents/evidence-file/evidence-file.dto.js';
import { disposition, FILE_KIND_CODES } from '../../documents/evidence-file/file-kind.js';
import { CallDocumentDto, CopyQuery, DocumentCallsView, DocumentCallView, WaitingQuery, WithdrawCopyDto } from './document-call.dto.js';
import { DocumentCallService } from './document-call.service.js';

/** Lets monitors request the document that supports an evidence record. The authority supplies a redacted copy. */
@Controller('api')
export class DocumentCallController {
  constructor(private readonly calls: DocumentCallService) {}

  @Post('returns/:caseRef/document-calls')
  @Allows('document.call')
  @Idempotent()
  @ApiCreatedResponse({ type: DocumentCallView })
  @ApiProblems('not-found', 'invalid-fields')
  call(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: CallDocumentDto,
  ): Promise<DocumentCallView> {
    return this.calls.call(caller, caseRef, dto);
  }

  @Get('returns/:caseRef/document-calls')
  @Allows('document.list')
  @ApiOkResponse({ type: DocumentCallsView, description: "Requests for the case's documents, newest first" })
  @ApiProblems('not-found')
  async list(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<DocumentCallsView> {
    return { items: await this.calls.list(caller, caseRef) };
  }

  /**
   * Lists the document requests that await a copy, oldest first and 100 per page. An authority sees the requests addressed to it, and a
   * monitor sees the requests it made.
   */
  @Get('document-calls')
  @Allows('document.list')
  @ApiOkResponse({ type: DocumentCallsView, description: 'Pending requests for documents' })
  @ApiProblems('invalid-fields')
  async waiting(@CurrentCaller() caller: Caller, @Query() query: WaitingQuery): Promise<DocumentCallsView> {
    return { items: await this.calls.waiting(caller, query.after) };
  }

  /** Supplies the copy as the request body. */
  @Post('returns/:caseRef/document-calls/:callId/copy')
  @Allows('document.supply')
  @ApiConsumes(...UPLOAD_CONTENT_TYPES)
  @ApiBody({ schema: { type: 'string', format: 'binary' } })
  @ApiCreatedResponse({ type: DocumentCallView })
  @ApiProblems(
    'not-found',
    'identity-not-consented',
    'already-supplied',
    'file-refused',
    'too-large',
    'scanner-unavailable',
    'files-not-configured',
  )
  supply(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Param('callId', UuidPipe) callId: string,
    @Query() query: CopyQuery,
    @Body() file: unknown,
  ): Promise<DocumentCallView> {
    if (!(file instanceof Readable)) throw new Problem('unsupported-media-type', 415, `Send ${UPLOAD_CONTENT_TYPES.join(', ')}.`);
    return this.calls.supply(caller, caseRef, callId, query.redacted, file);
  }

  /** Destroys a copy that was supplied by mistake. The request then awaits another copy. */
  @Post('returns/:caseRef/document-calls/:callId/withdrawal')
  @Allows('document.withdraw-copy')
  @Idempotent()
  @ApiCreatedResponse({ type: DocumentCallView })
  @ApiProblems('not-found', 'legal-hold', 'revision-changed', 'invalid-fields')
  withdraw(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Param('callId', UuidPipe) callId: string,
    @Body() dto: WithdrawCopyDto,
  ): Promise<DocumentCallView> {
    return this.calls.withdraw(caller, caseRef, callId, dto);
  }

  @Get('returns/:caseRef/document-calls/:callId/copy')
  @Allows('document.read-copy')
  @ApiProduces(...FILE_KIND_CODES)
  @ApiOkResponse({ schema: { type: 'string', format: 'binary' } })
  @ApiProblems('not-found', 'identity-not-consented', 'file-damaged', 'invalid-fields')
  async read(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Param('callId', UuidPipe) callId: string,
    @Query() query: FileQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<StreamableFile> {
    const { kind, bytes, name, content } = await this.calls.read(caller, caseRef, callId, query.purpose);
    reply.headers(DOCUMENT_HEADERS);
    return new StreamableFile(content, { type: kind, length: bytes, disposition: disposition(name, kind, query.show === true) });
  }
}
