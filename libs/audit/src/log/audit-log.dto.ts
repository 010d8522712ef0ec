import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { OPTIONAL, PageQuery, QueryFlag, Text, WholeNumber } from '@safeguard/platform';
import { Transform, Type } from 'class-transformer';
import { IsISO8601, IsOptional, isUUID } from 'class-validator';

const LARGEST = Number.MAX_SAFE_INTEGER;

export class CheckpointQuery {
  /** Returns the newest checkpoint that a witness has cosigned. */
  @QueryFlag() cosigned?: boolean;
}

export class ProofQuery {
  /** Size of the checkpoint to prove against. Defaults to the newest. */
  @WholeNumber(1, LARGEST, OPTIONAL) @Type(() => Number) size?: number;
}

export class ConsistencyQuery {
  /** Size of the older tree. */
  @WholeNumber(1, LARGEST) @Type(() => Number) from!: number;
  /** Size of the newer tree. Defaults to the size of the newest checkpoint. */
  @WholeNumber(1, LARGEST, OPTIONAL) @Type(() => Number) to?: number;
}

export class ConsistencyView {
  @ApiProperty() from!: number;
  @ApiProperty() to!: number;
  /** The consistency proof (RFC 6962, 2.1.2), in base64. */
  @ApiProperty({ type: [String] }) hashes!: string[];
}

export class EntryQuery extends PageQuery {
  /** A case reference, or another subject of the action. A case number also works, but is slower in a long log. */
  @Text(200, OPTIONAL)
  @Transform(({ value }: { value: unknown }) => (typeof value === 'string' && isUUID(value, 'loose') ? value.toLowerCase() : value))
  subject?: string;
  /** Issuer and subject of the account. */
  @Text(600, OPTIONAL) actor?: string;
  /** Start of the period. */
  @ApiPropertyOptional({ format: 'date-time' }) @IsOptional() @IsISO8601({ strict: true, strictSeparator: true }) from?: string;
  /** End of the period, exclusive. */
  @ApiPropertyOptional({ format: 'date-time' }) @IsOptional() @IsISO8601({ strict: true, strictSeparator: true }) until?: string;
}

export class AuditEntryView {
  @ApiProperty() entry!: number;
  @ApiProperty({ format: 'date-time' }) recordedAt!: string;
  @ApiProperty() action!: string;
  @ApiProperty() actor!: string;
  @ApiProperty() organisation!: string;
  @ApiProperty({ type: [String] }) roles!: readonly string[];
  @ApiProperty() subject!: string;
  @ApiProperty({ type: Object }) detail!: Readonly<Record<string, unknown>>;
  /** The entry's position in the log. It is null until the entry is numbered, which takes about a second. */
  @ApiProperty({ nullable: true, type: Number }) leafIndex!: number | null;
  /** The line that was hashed, as it appears in the entry bundle. */
  @ApiProperty({ nullable: true, type: String }) logged!: string | null;
}

export class AuditEntryPage {
  @ApiProperty({ type: [AuditEntryView] }) items!: AuditEntryView[];
  @ApiProperty({ nullable: true, type: String }) next!: string | null;
}

export class CheckpointView {
  @ApiProperty() number!: number;
  @ApiProperty() size!: number;
  /** The signed note, with the cosignatures of witnesses. */
  @ApiProperty() note!: string;
}

export class CheckpointPage {
  /** The log's current and former verifier keys. Compare them with keys that you received through another channel. */
  @ApiProperty({ type: [String] }) keys!: string[];
  /** Newest first. */
  @ApiProperty({ type: [CheckpointView] }) items!: CheckpointView[];
  @ApiProperty({ nullable: true, type: String }) next!: string | null;
}

export class CosignatureDto {
  /** The witness's line, `— name base64`. */
  @Text(600, { minLength: 10 }) line!: string;
}
