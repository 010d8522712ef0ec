import { ApiPropertyOptional, OmitType } from '@nestjs/swagger';
import { IsIn, IsOptional } from 'class-validator';
import { ListQuery } from '../../registration/create/planned-return.dto.js';
import { EXPORT_LANGUAGES } from './worklist-table.js';
import type { ExportLanguage } from './worklist-table.js';

/** The filters of the worklist. A search is not among them, because it may hold a name. */
export class WorklistExportQuery extends OmitType(ListQuery, ['cursor', 'limit', 'q', 'system', 'number', 'names', 'language']) {
  @ApiPropertyOptional({ enum: EXPORT_LANGUAGES, default: 'en' }) @IsOptional() @IsIn(EXPORT_LANGUAGES) language?: ExportLanguage;
}
