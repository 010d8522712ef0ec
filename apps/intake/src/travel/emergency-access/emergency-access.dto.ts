import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsReasons } from '@safeguard/platform';
import { IsInt, IsOptional, IsString, Max, Min } from 'class-validator';
import { CaseAnswerDto } from '../../case/act/case-answer.dto.js';
import type { Identity } from '../../vault/identity-vault/encrypted-values.js';

export class EmergencyDto {
  /** What is happening, and why it cannot wait for a user who may already read the identity. */
  @ApiProperty({ minLength: 20, maxLength: 4000 }) @IsString() @IsReasons(20, 4000) reasons!: string;
  @ApiPropertyOptional({ minimum: 5, maximum: 240, default: 60 }) @IsOptional() @IsInt() @Min(5) @Max(240) minutes?: number;
}

export class EmergencyAnswerDto extends CaseAnswerDto {
  @ApiProperty({ format: 'date-time' }) expiresAt!: string;
}

export class OpenedPersonView {
  @ApiProperty({ format: 'uuid' }) personRef!: string;
  @ApiProperty() role!: string;
  /** In an emergency, only names and contact details. Null if the identity was erased. */
  @ApiProperty({ type: 'object', additionalProperties: true, nullable: true }) identity!: Identity | null;
}
