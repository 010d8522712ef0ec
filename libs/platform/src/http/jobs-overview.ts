import { ApiProperty } from '@nestjs/swagger';

export class JobsOfStatus {
  /** The kind of job. */
  @ApiProperty({ example: 'return-import' }) kind!: string;
  @ApiProperty({ example: 'applying' }) status!: string;
  @ApiProperty() count!: number;
  /** When the longest-idle of these jobs last made progress. */
  @ApiProperty({ format: 'date-time' }) since!: Date;
}

/** Counts of a service's long-running jobs, for operators. It shows neither their owners nor their content. */
export class JobsOverview {
  @ApiProperty({ type: [JobsOfStatus] }) items!: readonly JobsOfStatus[];
}
