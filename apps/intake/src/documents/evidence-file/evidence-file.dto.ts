import { ApiProperty, ApiPropertyOptional, PartialType } from '@nestjs/swagger';
import { OPTIONAL, Parts, QueryFlag, Uuid } from '@safeguard/platform';
import { Transform } from 'class-transformer';
import { ArrayMaxSize, ArrayUnique, IsArray, IsIn, IsOptional, IsUUID } from 'class-validator';
import { IdentityQuery } from '../../registration/create/planned-return.dto.js';

const listed = ({ value }: { value: unknown }): unknown => (typeof value === 'string' ? value.split(',') : value);

export class UploadQuery {
  /** The evidence records of this case that the file supports, separated by commas. */
  @ApiPropertyOptional({ type: String })
  @IsOptional()
  @Transform(listed)
  @IsArray()
  @ArrayMaxSize(20)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  evidence?: string[];
}

export class FileListQuery {
  /** The `next` value of the previous page. */
  @Uuid(OPTIONAL) cursor?: string;
}

export class FileQuery extends IdentityQuery {
  /** Displays the file in the browser instead of saving it, if its type allows that (PDF, JPEG, PNG, WebP). */
  @QueryFlag({ default: false }) show?: boolean;
}

/** On a referral the purpose may be left out. */
export class ReferralFileQuery extends PartialType(FileQuery) {}

export class AttachmentDto {
  @Uuid() caseRef!: string;

  /** The evidence records of that case that the file supports. */
  @ApiPropertyOptional({ type: [String], maxItems: 20 })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(20)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  evidenceIds?: string[];
}

export class AttachmentsDto {
  @Parts(AttachmentDto, 200, { minItems: 1 })
  @ArrayUnique(({ caseRef }: AttachmentDto) => caseRef)
  cases!: AttachmentDto[];
}

export const FILE_STATES = ['clean', 'not-scanned', 'erased'] as const;

export class FileViewDto {
  @Uuid() fileId!: string;
  /** `not-scanned` where the installation has no virus scanner. */
  @ApiProperty({ enum: FILE_STATES }) @IsIn(FILE_STATES) state!: (typeof FILE_STATES)[number];
  @ApiProperty() kind!: string;
  @ApiProperty() bytes!: number;
  @ApiProperty({ format: 'date-time' }) filedAt!: string;
  @ApiProperty({ type: [String] }) evidenceIds!: readonly string[];
  @ApiProperty({ type: String, nullable: true }) name!: string | null;
  /** For an assessor: the persons whose consent (CN-12) is needed to open this health report. Absent if none is missing. */
  @ApiPropertyOptional({ type: [String] }) needsConsentOf?: readonly string[];
  /** The file's encryption key is lost, so the file must be uploaded again. */
  @ApiPropertyOptional() unreadable?: boolean;
}

export class FileListDto {
  @ApiProperty({ type: [FileViewDto] }) items!: readonly FileViewDto[];
  /** Null on the last page. */
  @ApiProperty({ type: String, format: 'uuid', nullable: true }) next!: string | null;
}
