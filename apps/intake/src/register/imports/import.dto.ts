import { ApiProperty } from '@nestjs/swagger';
import type { Facts } from '@safeguard/contracts';
import { OneOf, QueryFlag } from '@safeguard/platform';
import type { PersonInput } from '../../person/identity/read-persons.js';
import { IMPORT_MODES } from '../jobs/job.js';
import type { ImportMode } from '../jobs/job.js';
import { FileNumberView } from '../../casework/returns/return-view.dto.js';
import { TravelWindowView } from '../../casework/returns/return-summary.dto.js';
import { MappingQuery } from './import-mapping.dto.js';

export class ImportQuery extends MappingQuery {
  /** With `update`, a changed row updates the case that has its file number. With `add`, it is refused. */
  @OneOf(IMPORT_MODES, { optional: true, default: 'add' }) mode?: ImportMode;
}

export class ApplicationQuery {
  /** Applies nothing if any row is refused. */
  @QueryFlag({ default: false }) allOrNothing?: boolean;
}

const RECORD = { type: 'object', additionalProperties: true } as const;

/** An accepted row as it would be registered. */
export class ReadRowView {
  /** The row number in the file, as a spreadsheet counts it. */
  @ApiProperty() row!: number;
  @ApiProperty({ type: [FileNumberView] }) externalReferences!: readonly FileNumberView[];
  @ApiProperty({ type: TravelWindowView, nullable: true }) travelWindow!: TravelWindowView | null;
  @ApiProperty(RECORD) facts!: Facts;
  /** The persons, including their identities. */
  @ApiProperty({ type: 'array', items: RECORD }) persons!: readonly PersonInput[];
}

export class ReadRowsView {
  @ApiProperty({ type: [ReadRowView] }) items!: readonly ReadRowView[];
}
