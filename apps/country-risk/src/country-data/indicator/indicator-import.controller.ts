import { decodeId, readPage } from '@safeguard/persistence';
import { Action, Read } from '@safeguard/routes';
import { Readable } from 'node:stream';
import { Body, Controller, Query } from '@nestjs/common';
import { ApiBody, ApiConsumes } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { PageQuery, Problem, UuidParam } from '@safeguard/platform';
import { IMPORT_TYPES } from './import-format.js';
import {
  AppliedView,
  ImportListView,
  ImportQuery,
  ImportView,
  importView,
  IndicatorApplicationDto,
  SourceListView,
  sourceView,
} from './indicator-import.dto.js';
import { IndicatorImportService } from './indicator-import.service.js';
import type { ImportPreview } from './indicator-import.service.js';
import { LoweringService } from './lowering.service.js';
import { SourcesService } from './sources.service.js';

@Controller('api/indicator-imports')
export class IndicatorImportController {
  constructor(
    private readonly imports: IndicatorImportService,
    private readonly sources: SourcesService,
    private readonly lowering: LoweringService,
  ) {}

  /**
   * Reads a publisher's file (CSV, TSV, XLSX, JSON, XML, HXL-tagged, gzip or ZIP) and previews what it would change. Sending the same file
   * again returns the same import. Send JSON as application/octet-stream.
   */
  @Action('', {
    right: 'indicator.import',
    answer: ImportView,
    idempotent: false,
    problems: ['import-refused', 'import-outdated', 'invalid-fields', 'too-large', 'unsupported-media-type', 'service-unavailable'],
  })
  @ApiConsumes(...IMPORT_TYPES)
  @ApiBody({ schema: { type: 'string', format: 'binary' } })
  async preview(@CurrentCaller() caller: Caller, @Query() query: ImportQuery, @Body() file: unknown): Promise<ImportView> {
    if (!(file instanceof Readable))
      throw new Problem('unsupported-media-type', 415, 'Send the file itself; JSON as application/octet-stream.');
    const { source, edition, asOf, encoding } = query;
    const wholeWorld = query.wholeWorld === 'true';
    this.sources.known(source);
    const given = { ...(edition === undefined ? {} : { edition }), ...(asOf === undefined ? {} : { asOf }), wholeWorld, encoding };
    return this.view(await this.imports.preview(caller, source, given, file as AsyncIterable<Uint8Array>));
  }

  /** Lists imports, newest first. */
  @Read('', { right: 'indicator.import', answer: ImportListView, problems: ['bad-cursor'] })
  list(@Query() query: PageQuery): Promise<ImportListView> {
    return readPage(query, {
      decode: decodeId,
      rows: (before, limit) => this.imports.list(null, before ?? null, limit),
      positionOf: ({ importId }) => [importId],
    });
  }

  /** Lists the publishers whose files can be read, with their descriptions. */
  @Read('sources', { right: 'indicator.import', answer: SourceListView })
  listSources(): SourceListView {
    return { items: this.sources.list().map(sourceView) };
  }

  /** Repeats the preview of an indicator import against the values now in use. */
  @Read(':importId', { right: 'indicator.import', answer: ImportView })
  async read(@UuidParam('importId') importId: string): Promise<ImportView> {
    return this.view(await this.imports.read(importId));
  }

  /** Applies the import, and reviews affected open returns again. Values that would lower a level wait for a second analyst. */
  @Action(':importId/application', {
    right: 'indicator.import',
    status: 200,
    answer: AppliedView,
    problems: ['already-applied', 'import-outdated', 'import-refused', 'second-analyst', 'revision-changed'],
  })
  @ApiBody({ type: IndicatorApplicationDto, required: false })
  apply(
    @CurrentCaller() caller: Caller,
    @UuidParam('importId') importId: string,
    @Body() { loweredSeen }: IndicatorApplicationDto,
  ): Promise<AppliedView> {
    return this.imports.apply(caller, importId, loweredSeen);
  }

  /** Rejects an import that waits for a second analyst. The current values stay in use. */
  @Action(':importId/rejection', { right: 'indicator.import', status: 204, problems: ['already-applied'] })
  reject(@CurrentCaller() caller: Caller, @UuidParam('importId') importId: string): Promise<void> {
    return this.lowering.reject(caller, importId);
  }

  private async view(preview: ImportPreview): Promise<ImportView> {
    return importView(preview, await this.imports.impactOf(preview.stored));
  }
}
