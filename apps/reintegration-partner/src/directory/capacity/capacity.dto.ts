import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsDay } from '@safeguard/contracts';
import { Type } from 'class-transformer';
import { IsInt, IsOptional, Max, Min, ValidateIf } from 'class-validator';

/** A day that is null is no day and not none: whether "from now on" is meant must be said by leaving it out. */
const IfNamed = (day: 'from' | 'to') => ValidateIf((dto: FreePlacesDto) => dto[day] !== undefined);

/** What is free, whoever else uses the places: on the days named, or on every day from now on. */
export class FreePlacesDto {
  @ApiProperty({ minimum: 0 }) @IsInt() @Min(0) @Max(1_000_000) free!: number;
  /** First day, of shelter the first night; absent = from now on. */
  @ApiPropertyOptional({ format: 'date' }) @IfNamed('from') @IsDay() from?: string;
  /** Last day; absent = only the first. */
  @ApiPropertyOptional({ format: 'date' }) @IfNamed('to') @IsDay() to?: string;
  /** How many were shown as free on the first day; 412 where that is so no more. */
  @ApiPropertyOptional({ minimum: 0 }) @IsOptional() @IsInt() @Min(0) seen?: number;
}

export class DaysQueryDto {
  /** First day; absent = today. */
  @ApiPropertyOptional({ format: 'date' }) @IsOptional() @IsDay() from?: string;
  @ApiPropertyOptional({ minimum: 1, maximum: 92, default: 31 }) @IsOptional() @Type(() => Number) @IsInt() @Min(1) @Max(92) days?: number;
}

export class DayView {
  @ApiProperty({ format: 'date' }) day!: string;
  @ApiProperty() places!: number;
  /** Reserved for people who are to come. */
  @ApiProperty() held!: number;
  @ApiProperty() free!: number;
}

export class CapacityView {
  @ApiProperty({ format: 'uuid' }) serviceId!: string;
  /** Usual number of a day. */
  @ApiProperty() places!: number;
  /** When the partner last said that the numbers are right. */
  @ApiProperty({ format: 'date-time' }) countedAt!: Date;
  @ApiProperty({ isArray: true, type: DayView }) days!: readonly DayView[];
}

export class CountedView {
  @ApiProperty({ format: 'date-time' }) countedAt!: Date;
}
