import { Body, Controller, Header, Headers, Param, Query, StreamableFile } from '@nestjs/common';
import { ApiBody, ApiConsumes, ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { writeWorkbook, XLSX_TYPE } from '@safeguard/uploads';
import { FileInspectionService } from './file-inspection.service.js';
import { IMPORT_CONTENT_TYPES } from './import-file.loader.js';
import {
  FileRowsView,
  ImportMappingDto,
  InspectionQuery,
  InspectionView,
  LanguageQuery,
  MappingNameParam,
  SavedMappingsView,
  SavedMappingView,
} from './import-mapping.dto.js';
import { ImportMappingService } from './import-mapping.service.js';
import { fileIn } from './import.controller.js';
import { templateTitles } from './inspect-columns.js';

const BINARY = { type: 'string', format: 'binary' } as const;
const FILE_PROBLEMS = ['file-refused', 'too-large', 'unsupported-media-type', 'unreadable-body', 'service-unavailable'] as const;
/** Empty rows that are formatted as text, so that a spreadsheet keeps leading zeros and long numbers. */
const TEMPLATE_ROWS = 500;

/** Prepares an import: the template, the inspection of a file's columns, and saved mappings. */
@Controller('api/returns/imports')
export class ImportMappingController {
  constructor(
    private readonly inspections: FileInspectionService,
    private readonly mappings: ImportMappingService,
  ) {}

  /** Returns an empty workbook whose column titles are all recognised. */
  @Read('template', { right: 'return.import' })
  @ApiProduces(XLSX_TYPE)
  @ApiOkResponse({ description: 'The workbook', schema: BINARY })
  async template(@Query() { language = 'en' }: LanguageQuery): Promise<StreamableFile> {
    const titles = templateTitles(language);
    const workbook = await writeWorkbook(
      titles,
      Array.from({ length: TEMPLATE_ROWS }, () => titles.map(() => '')),
    );
    return new StreamableFile(workbook, { type: XLSX_TYPE, disposition: 'attachment; filename="returns-template.xlsx"' });
  }

  /** Lists the columns of a CSV file or workbook, with sample values and the meaning that each would get. Nothing is stored. */
  @Action('inspection', {
    right: 'return.import',
    status: 200,
    answer: InspectionView,
    idempotent: false,
    problems: ['invalid-fields', ...FILE_PROBLEMS],
  })
  @Header('cache-control', 'no-store')
  @ApiConsumes(...IMPORT_CONTENT_TYPES)
  @ApiBody({ schema: BINARY })
  async inspect(
    @CurrentCaller() caller: Caller,
    @Headers('content-type') contentType: string,
    @Query() query: InspectionQuery,
    @Body() file: unknown,
  ): Promise<InspectionView> {
    const { encoding, usual } = await this.mappings.lastReading(caller, query.source ?? 'file');
    const sent = { file: fileIn(file), contentType, keptEncoding: encoding };
    return this.inspections.inspect(sent, (await this.mappings.chosen(caller, query)) ?? usual, query.language ?? 'en');
  }

  /** Returns the rows that a job rejected, taken from the original file, which must be sent again. Nothing is stored. */
  @Action(':jobId/refused-rows', {
    right: 'return.import',
    status: 200,
    answer: FileRowsView,
    idempotent: false,
    problems: [...FILE_PROBLEMS],
  })
  @Header('cache-control', 'no-store')
  @ApiConsumes(...IMPORT_CONTENT_TYPES)
  @ApiBody({ schema: BINARY })
  refusedRows(
    @CurrentCaller() caller: Caller,
    @Headers('content-type') contentType: string,
    @UuidParam('jobId') jobId: string,
    @Body() file: unknown,
  ): Promise<FileRowsView> {
    return this.inspections.refusedRows(caller, jobId, () => ({ file: fileIn(file), contentType }));
  }

  /** Lists the saved mappings of the caller's authority by name, and the sources that it has used. */
  @Read('mappings', { right: 'return.import', answer: SavedMappingsView })
  async list(@CurrentCaller() caller: Caller): Promise<SavedMappingsView> {
    return { items: await this.mappings.list(caller), sources: await this.mappings.sources(caller) };
  }

  /** Saves a mapping for the whole authority, replacing one of the same name. */
  @Action('mappings/:name', { method: 'put', right: 'return.import', answer: SavedMappingView, idempotent: true })
  save(@CurrentCaller() caller: Caller, @Param() { name }: MappingNameParam, @Body() mapping: ImportMappingDto): Promise<SavedMappingView> {
    return this.mappings.save(caller, name, mapping);
  }

  /** Deletes a saved mapping. */
  @Action('mappings/:name', { method: 'delete', right: 'return.import', status: 204, idempotent: true, problems: ['invalid-fields'] })
  delete(@CurrentCaller() caller: Caller, @Param() { name }: MappingNameParam): Promise<void> {
    return this.mappings.delete(caller, name);
  }
}
