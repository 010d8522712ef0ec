import { ApiProperty } from '@nestjs/swagger';
import type { ImportProblem } from './import-format.js';

export class ImportJobView {
  @ApiProperty() jobId!: string;
  @ApiProperty() source!: string;
  @ApiProperty({
    enum: ['reading', 'refused', 'previewed', 'failed'],
    description: 'failed: a system error, not a problem in the file; upload it again',
  })
  state!: string;
  @ApiProperty() rowsRead!: number;
  @ApiProperty() bytesRead!: number;
  @ApiProperty({ type: [Object], nullable: true, description: 'Why the file was rejected: row, column and rule' }) errors!:
    | readonly ImportProblem[]
    | null;
  @ApiProperty({ type: String, nullable: true, description: 'The import that this job created' }) importId!: string | null;
  @ApiProperty({ type: Date }) startedAt!: Date;
}
export class ImportJobListView {
  @ApiProperty({ type: [ImportJobView] }) items!: readonly ImportJobView[];
  @ApiProperty({ type: String, nullable: true }) next!: string | null;
}
