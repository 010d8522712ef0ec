import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsInstant } from '@safeguard/platform';
import { Transform } from 'class-transformer';
import { IsBoolean, IsOptional, IsString, IsUUID, Length } from 'class-validator';

export class CallDocumentDto {
  /** The evidence record whose document is requested. */
  @ApiProperty({ format: 'uuid' }) @IsUUID() evidenceId!: string;

  /** The reasons for the request, which the authority can read. */
  @ApiProperty({ minLength: 10, maxLength: 2000 }) @IsString() @Length(10, 2000) reasons!: string;
}

export class WithdrawCopyDto {
  /** What is wrong with the copy. Do not include names. */
  @ApiProperty({ minLength: 10, maxLength: 2000 }) @IsString() @Length(10, 2000) reasons!: string;
  /** When the copy to withdraw was supplied. This prevents withdrawing a replacement that a colleague has supplied since. */
  @ApiPropertyOptional({ format: 'date-time' }) @IsOptional() @IsInstant() suppliedAt?: string;
}

export class CopyQuery {
  /** Whether names, faces and all other identifying details were removed. `false` requires the person's consent (CN-06). */
  @ApiProperty({ type: Boolean })
  @Transform(({ value }: { value: unknown }) => (value === 'true' ? true : value === 'false' ? false : value))
  @IsBoolean()
  redacted!: boolean;
}

export class WaitingQuery {
  /** The last `callId` of the previous page. */
  @ApiPropertyOptional({ format: 'uuid' }) @IsOptional() @IsUUID() after?: string;
}

export class DocumentCallView {
  @ApiProperty({ format: 'uuid' }) callId!: string;
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  @ApiProperty({ format: 'uuid' }) evidenceId!: string;
  /** The monitor's organisation. */
  @ApiProperty() organisation!: string;
  @ApiProperty({ format: 'date-time' }) calledAt!: string;
  @ApiProperty({ format: 'date-time' }) dueAt!: string;
  @ApiProperty() overdue!: boolean;
  @ApiProperty({ type: String, format: 'date-time', nullable: true }) suppliedAt!: string | null;
  @ApiProperty({ type: Boolean, nullable: true }) redacted!: boolean | null;
}

export class DocumentCallsView {
  @ApiProperty({ type: [DocumentCallView] }) items!: readonly DocumentCallView[];
}
