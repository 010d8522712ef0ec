import { Readable } from 'node:stream';
import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiBody, ApiConsumes, ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, Problem, UuidPipe } from '@safeguard/platform';
import { EncodingQuery } from '@safeguard/uploads';
import { IMPORT_TYPES } from '../indicator/import-format.js';
import { PublisherPreviewService } from './publisher-preview.service.js';
import { PublisherUploadView, TableQuery, UploadedTableView } from './publisher-upload.dto.js';
import { PublisherUploadService } from './publisher-upload.service.js';
import {
  AddedPublisherListView,
  addedPublisherView,
  NewPublisherDto,
  PublisherEditionDto,
  PublisherEditionView,
  PublisherPreviewView,
  publisherPreviewView,
  PublisherStatusView,
  PublisherWithdrawalDto,
} from './publisher.dto.js';
import { PublisherService } from './publisher.service.js';

@Controller('api/publishers')
export class PublisherController {
  constructor(
    private readonly publishers: PublisherService,
    private readonly previews: PublisherPreviewService,
    private readonly uploads: PublisherUploadService,
  ) {}

  /** Stores a workbook, a CSV file or a ZIP of CSV files (20 MB at most) for a new publisher or a later edition. */
  @Post('uploads')
  @Allows('indicator.import')
  @ApiConsumes(...IMPORT_TYPES)
  @ApiBody({ schema: { type: 'string', format: 'binary' } })
  @ApiCreatedResponse({ type: PublisherUploadView })
  @ApiProblems('import-refused', 'invalid-fields', 'too-large', 'unsupported-media-type')
  async upload(@CurrentCaller() caller: Caller, @Query() { encoding }: EncodingQuery, @Body() file: unknown): Promise<PublisherUploadView> {
    if (!(file instanceof Readable)) throw new Problem('unsupported-media-type', 415, 'Send the file itself, as application/octet-stream.');
    return { uploadId: await this.uploads.store(caller, file as AsyncIterable<Uint8Array>, encoding) };
  }

  /**
   * Describes the table in the caller's own upload: sheets, header row, columns, first rows, and the country names that need a decision.
   */
  @Get('uploads/:uploadId')
  @Allows('indicator.import')
  @ApiOkResponse({ type: UploadedTableView })
  @ApiProblems('not-found', 'import-refused', 'invalid-fields')
  async table(
    @CurrentCaller() caller: Caller,
    @Param('uploadId', UuidPipe) uploadId: string,
    @Query() { publisherId, ...chosen }: TableQuery,
  ): Promise<UploadedTableView> {
    const previous = publisherId === undefined ? undefined : (await this.previews.find(publisherId)).lastLayout;
    return this.uploads.describe(caller, uploadId, chosen, previous);
  }

  /**
   * Proposes a publisher with its first edition. The publisher takes effect once a second analyst confirms it, and can only raise levels.
   */
  @Post()
  @Allows('indicator.import')
  @Idempotent()
  @ApiCreatedResponse({ type: PublisherStatusView })
  @ApiProblems('not-found', 'import-refused', 'invalid-fields')
  propose(@CurrentCaller() caller: Caller, @Body() dto: NewPublisherDto): Promise<PublisherStatusView> {
    return this.publishers.propose(caller, dto);
  }

  /** The publishers that analysts added, newest first. */
  @Get()
  @Allows('indicator.import')
  @ApiOkResponse({ type: AddedPublisherListView })
  async list(@CurrentCaller() caller: Caller): Promise<AddedPublisherListView> {
    return { items: (await this.previews.list()).map((publisher) => addedPublisherView(publisher, caller.userId)) };
  }

  /** Returns a publisher, its effect on each country, and the impact of its pending confirmation or withdrawal. */
  @Get(':publisherId')
  @Allows('indicator.import')
  @ApiOkResponse({ type: PublisherPreviewView })
  @ApiProblems('not-found')
  async read(@CurrentCaller() caller: Caller, @Param('publisherId', UuidPipe) publisherId: string): Promise<PublisherPreviewView> {
    return publisherPreviewView(await this.previews.preview(publisherId), caller.userId);
  }

  /** A second analyst confirms the proposal. The first edition is imported, and the open returns it touches are reviewed again. */
  @Post(':publisherId/confirmation')
  @HttpCode(200)
  @Allows('indicator.import')
  @Idempotent()
  @ApiOkResponse({ type: PublisherStatusView })
  @ApiProblems('not-found', 'publisher-status', 'second-analyst')
  confirm(@CurrentCaller() caller: Caller, @Param('publisherId', UuidPipe) publisherId: string): Promise<PublisherStatusView> {
    return this.publishers.confirm(caller, publisherId);
  }

  /** Reads a later edition into an import preview. Nothing changes until that import is applied. */
  @Post(':publisherId/editions')
  @Allows('indicator.import')
  @Idempotent()
  @ApiCreatedResponse({ type: PublisherEditionView })
  @ApiProblems('not-found', 'publisher-status', 'import-refused', 'invalid-fields')
  previewEdition(
    @CurrentCaller() caller: Caller,
    @Param('publisherId', UuidPipe) publisherId: string,
    @Body() dto: PublisherEditionDto,
  ): Promise<PublisherEditionView> {
    return this.publishers.previewEdition(caller, publisherId, dto);
  }

  /** Discards a proposal at once. An active publisher stays in effect until a second analyst also withdraws it. */
  @Post(':publisherId/withdrawal')
  @HttpCode(200)
  @Allows('indicator.import')
  @Idempotent()
  @ApiOkResponse({ type: PublisherStatusView })
  @ApiProblems('not-found', 'publisher-status', 'second-analyst', 'invalid-fields')
  withdraw(
    @CurrentCaller() caller: Caller,
    @Param('publisherId', UuidPipe) publisherId: string,
    @Body() { reason }: PublisherWithdrawalDto,
  ): Promise<PublisherStatusView> {
    return this.publishers.withdraw(caller, publisherId, reason);
  }

  /** Cancels a pending withdrawal request, whichever analyst made it. */
  @Post(':publisherId/keeping')
  @HttpCode(200)
  @Allows('indicator.import')
  @Idempotent()
  @ApiOkResponse({ type: PublisherStatusView })
  @ApiProblems('not-found', 'publisher-status')
  keep(@CurrentCaller() caller: Caller, @Param('publisherId', UuidPipe) publisherId: string): Promise<PublisherStatusView> {
    return this.publishers.cancelWithdrawal(caller, publisherId);
  }
}
