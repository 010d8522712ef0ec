import { ApiProperty } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsInt, Max, Min } from 'class-validator';

export class LessonsQuery {
  /** The year in which the returns were registered. It must have ended. */
  @ApiProperty({ minimum: 2000, maximum: 2200 }) @Type(() => Number) @IsInt() @Min(2000) @Max(2200) year!: number;
}

export class LessonView {
  @ApiProperty() returnBasis!: string;
  @ApiProperty() destinationCountry!: string;
  @ApiProperty() outcome!: string;
  /** Rounded down to a multiple of five. Counts below five are omitted. */
  @ApiProperty() atLeast!: number;
}

export class LessonsDto {
  @ApiProperty() year!: number;
  @ApiProperty({ type: [LessonView] }) items!: readonly LessonView[];
}
