import { Body, Controller, Headers, Query } from '@nestjs/common';
import { ApiAcceptedResponse, ApiBody, ApiConsumes } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { IdempotencyKey, Problem, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { Readable } from 'node:stream';
import { jobView } from '../jobs/job-view.js';
import { JobDto } from '../jobs/job.dto.js';
import { ImportApplicationService } from './import-application.service.js';
import { IMPORT_CONTENT_TYPES } from './import-file.loader.js';
import { ImportMappingService } from './import-mapping.service.js';
import { ImportPreviewService } from './import-preview.service.js';
import { ApplicationQuery, ImportQuery, ReadRowsView } from './import.dto.js';
import { ImportWorker } from './import.worker.js';
import { WaitingRows } from './waiting-rows.service.js';

export function fileIn(body: unknown): Readable {
  if (body instanceof Readable) return body;
  throw new Problem('unsupported-media-type', 415, `Send ${IMPORT_CONTENT_TYPES.join(', ')}.`);
}

/** Imports planned returns from files. A file is previewed first, then applied as a job. */
@Controller('api')
export class ImportController {
  constructor(
    private readonly previews: ImportPreviewService,
    private readonly applications: ImportApplicationService,
    private readonly worker: ImportWorker,
    private readonly waiting: WaitingRows,
    private readonly mappings: ImportMappingService,
  ) {}

  /** Previews a CSV, XLSX or JSON Lines file, reporting each rejection's row, column and rule. Nothing is registered. */
  @Action('returns/imports', {
    right: 'return.import',
    status: 202,
    idempotent: false,
    problems: [
      'file-refused',
      'invalid-fields',
      'too-large',
      'unsupported-media-type',
      'idempotency-key-reused',
      'job-ended',
      'unreadable-body',
      'service-unavailable',
    ],
  })
  @ApiConsumes(...IMPORT_CONTENT_TYPES)
  @ApiBody({ schema: { type: 'string', format: 'binary' } })
  @ApiAcceptedResponse({ type: JobDto, description: 'The previewed job' })
  async upload(
    @CurrentCaller() caller: Caller,
    @Headers('content-type') contentType: string,
    @IdempotencyKey() idempotencyKey: string,
    @Query() query: ImportQuery,
    @Body() file: unknown,
  ): Promise<JobDto> {
    const upload = { file: fileIn(file), contentType, idempotencyKey, source: query.source ?? 'file', mode: query.mode ?? 'add' };
    return jobView(await this.previews.preview(caller, { ...upload, mapping: await this.mappings.chosen(caller, query) }));
  }

  /** Returns the first accepted rows of a previewed file, so that the user can check how the columns were read. Empty for other jobs. */
  @Read('jobs/intake/:jobId/first-rows', { right: 'return.read-identity', answer: ReadRowsView, problems: ['identity-unreadable'] })
  async firstRows(@CurrentCaller() caller: Caller, @UuidParam('jobId') jobId: string): Promise<ReadRowsView> {
    return { items: await this.waiting.first(caller, jobId) };
  }

  /** Applies a previewed file in the background. */
  @Action('jobs/intake/:jobId/application', {
    right: 'return.import',
    status: 202,
    problems: ['not-own-file', 'not-previewed', 'preview-outdated', 'rows-refused'],
  })
  @ApiAcceptedResponse({ type: JobDto, description: 'The job, being applied' })
  async apply(@CurrentCaller() caller: Caller, @UuidParam('jobId') jobId: string, @Query() query: ApplicationQuery): Promise<JobDto> {
    const job = await this.applications.begin(caller, jobId, query.allOrNothing === true);
    this.worker.start(caller, jobId);
    return jobView(job);
  }
}
