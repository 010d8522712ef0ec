import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { EVENTS } from '@safeguard/contracts';
import { Type } from 'class-transformer';
import { IsIn, IsInt, IsOptional, IsString, Length, Max, Min } from 'class-validator';
import { DEATH_REASONS } from './failure.js';

const TYPES = [...EVENTS.map(({ message }) => message.type), 'unknown'];

/** Selects dead letters. */
export class DeadLetterFilterDto {
  @ApiPropertyOptional({ enum: DEATH_REASONS }) @IsOptional() @IsIn(DEATH_REASONS) reason?: string;
  @ApiPropertyOptional({ enum: TYPES }) @IsOptional() @IsIn(TYPES) type?: string;
  /** Only dead letters older than this. */
  @ApiPropertyOptional({ minimum: 0 }) @IsOptional() @Type(() => Number) @IsInt() @Min(0) @Max(5_256_000) olderThanMinutes?: number;
}

export class DeadLetterListDto extends DeadLetterFilterDto {
  @ApiPropertyOptional() @IsOptional() @IsString() @Length(1, 400) cursor?: string;
  @ApiPropertyOptional({ default: 50, maximum: 200 }) @IsOptional() @Type(() => Number) @IsInt() @Min(1) @Max(200) limit?: number;
}

export class ReplayDto {
  /** Why the replay is expected to succeed now. Stored with the action. */
  @ApiProperty({ minLength: 10, maxLength: 1000 }) @IsString() @Length(10, 1000) why!: string;
}

export class ReplayAllDto extends DeadLetterFilterDto {
  @ApiProperty({ minLength: 10, maxLength: 1000 }) @IsString() @Length(10, 1000) why!: string;
}

export class DiscardDto {
  /** Why discarding the dead letter loses nothing. Stored with the action. */
  @ApiProperty({ minLength: 20, maxLength: 1000 }) @IsString() @Length(20, 1000) why!: string;
}

/** One line of the list. */
export class DeadLetterView {
  @ApiProperty({ format: 'uuid' }) deadLetterId!: string;
  @ApiProperty() type!: string;
  @ApiProperty({ enum: DEATH_REASONS }) reason!: string;
  /** The error, without stack trace or values. */
  @ApiProperty() error!: string;
  @ApiProperty() attempts!: number;
  @ApiProperty() queue!: string;
  @ApiProperty({ format: 'date-time' }) diedAt!: string;
}

export class DeadLetterPage {
  @ApiProperty({ type: [DeadLetterView] }) items!: DeadLetterView[];
  @ApiProperty({ nullable: true, type: String }) next!: string | null;
}

export class DeadLetterActView {
  @ApiProperty({ enum: ['shown', 'replayed', 'discarded'] }) act!: string;
  @ApiProperty() actedBy!: string;
  @ApiProperty({ format: 'date-time' }) actedAt!: string;
  @ApiProperty({ nullable: true, type: String }) why!: string | null;
}

export class DeadLetterDetail extends DeadLetterView {
  @ApiProperty({ nullable: true, type: String }) messageId!: string | null;
  /** The envelope and the headers that the broker added. */
  @ApiProperty({ type: Object }) headers!: Readonly<Record<string, unknown>>;
  /** The payload's fields, and the codes that identify the case. Null once settled. */
  @ApiProperty({ nullable: true, type: Object }) payload!: Record<string, unknown> | null;
  @ApiProperty({ nullable: true, type: String, enum: ['replayed', 'discarded'] }) settledAs!: string | null;
  /** True if the message is unreadable or has failed again after a replay. */
  @ApiProperty() discardable!: boolean;
  @ApiProperty({ type: [DeadLetterActView] }) acts!: DeadLetterActView[];
}

export class ReplayedCount {
  @ApiProperty() replayed!: number;
}
