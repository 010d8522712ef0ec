import { Action, Read } from '@safeguard/routes';
import { Readable } from 'node:stream';
import { Body, Controller, Query } from '@nestjs/common';
import { ApiBody, ApiConsumes } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Problem, UuidParam } from '@safeguard/platform';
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
  @Action('uploads', {
    right: 'indicator.import',
    answer: PublisherUploadView,
    idempotent: false,
    problems: ['import-refused', 'invalid-fields', 'too-large', 'unsupported-media-type'],
  })
  @ApiConsumes(...IMPORT_TYPES)
  @ApiBody({ schema: { type: 'string', format: 'binary' } })
  async upload(@CurrentCaller() caller: Caller, @Query() { encoding }: EncodingQuery, @Body() file: unknown): Promise<PublisherUploadView> {
    if (!(file instanceof Readable)) throw new Problem('unsupported-media-type', 415, 'Send the file itself, as application/octet-stream.');
    return { uploadId: await this.uploads.store(caller, file as AsyncIterable<Uint8Array>, encoding) };
  }

  /**
   * Describes the table in a file that the caller uploaded. It gives the sheets, header row, columns, first rows, and the country names
   * that need a decision.
   */
  @Read('uploads/:uploadId', { right: 'indicator.import', answer: UploadedTableView, problems: ['import-refused'] })
  async table(
    @CurrentCaller() caller: Caller,
    @UuidParam('uploadId') uploadId: string,
    @Query() { publisherId, ...chosen }: TableQuery,
  ): Promise<UploadedTableView> {
    const previous = publisherId === undefined ? undefined : (await this.previews.find(publisherId)).lastLayout;
    return this.uploads.describe(caller, uploadId, chosen, previous);
  }

  /**
   * Proposes a publisher with its first edition. The publisher takes effect once a second analyst confirms it, and can only raise levels.
   */
  @Action('', { right: 'indicator.import', answer: PublisherStatusView, problems: ['not-found', 'import-refused'] })
  propose(@CurrentCaller() caller: Caller, @Body() dto: NewPublisherDto): Promise<PublisherStatusView> {
    return this.publishers.propose(caller, dto);
  }

  /** Lists the publishers that analysts added, newest first. */
  @Read('', { right: 'indicator.import', answer: AddedPublisherListView })
  async list(@CurrentCaller() caller: Caller): Promise<AddedPublisherListView> {
    return { items: (await this.previews.list()).map((publisher) => addedPublisherView(publisher, caller.userId)) };
  }

  /** Returns a publisher, its effect on each country, and the impact of its pending confirmation or withdrawal. */
  @Read(':publisherId', { right: 'indicator.import', answer: PublisherPreviewView })
  async read(@CurrentCaller() caller: Caller, @UuidParam('publisherId') publisherId: string): Promise<PublisherPreviewView> {
    return publisherPreviewView(await this.previews.preview(publisherId), caller.userId);
  }

  /** Confirms a proposed publisher as the second analyst. The first edition is imported, and affected open returns are reviewed again. */
  @Action(':publisherId/confirmation', {
    right: 'indicator.import',
    status: 200,
    answer: PublisherStatusView,
    problems: ['publisher-status', 'second-analyst'],
  })
  confirm(@CurrentCaller() caller: Caller, @UuidParam('publisherId') publisherId: string): Promise<PublisherStatusView> {
    return this.publishers.confirm(caller, publisherId);
  }

  /** Reads a later edition into an import preview. Nothing changes until that import is applied. */
  @Action(':publisherId/editions', {
    right: 'indicator.import',
    answer: PublisherEditionView,
    problems: ['publisher-status', 'import-refused'],
  })
  previewEdition(
    @CurrentCaller() caller: Caller,
    @UuidParam('publisherId') publisherId: string,
    @Body() dto: PublisherEditionDto,
  ): Promise<PublisherEditionView> {
    return this.publishers.previewEdition(caller, publisherId, dto);
  }

  /** Discards a proposal at once. An active publisher stays in effect until a second analyst also withdraws it. */
  @Action(':publisherId/withdrawal', {
    right: 'indicator.import',
    status: 200,
    answer: PublisherStatusView,
    problems: ['publisher-status', 'second-analyst'],
  })
  withdraw(
    @CurrentCaller() caller: Caller,
    @UuidParam('publisherId') publisherId: string,
    @Body() { reason }: PublisherWithdrawalDto,
  ): Promise<PublisherStatusView> {
    return this.publishers.withdraw(caller, publisherId, reason);
  }

  /** Cancels a pending withdrawal request, whichever analyst made it. */
  @Action(':publisherId/keeping', { right: 'indicator.import', status: 200, answer: PublisherStatusView, problems: ['publisher-status'] })
  keep(@CurrentCaller() caller: Caller, @UuidParam('publisherId') publisherId: string): Promise<PublisherStatusView> {
    return this.publishers.cancelWithdrawal(caller, publisherId);
  }
}
