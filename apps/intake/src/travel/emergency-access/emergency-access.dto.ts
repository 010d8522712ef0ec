import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsReasons } from '@safeguard/platform';
import { IsInt, IsOptional, IsString, Max, Min } from 'class-validator';
import { CaseAnswerDto } from '../../case/act/case-answer.dto.js';
import type { Identity } from '../../vault/identity-vault/sealed-values.js';

export class EmergencyDto {
  /** What is happening, and why it cannot wait for somebody who may read the identity anyway. */
  @ApiProperty({ minLength: 20, maxLength: 4000 }) @IsString() @IsReasons(20, 4000) reasons!: string;
  @ApiPropertyOptional({ minimum: 5, maximum: 240, default: 60 }) @IsOptional() @IsInt() @Min(5) @Max(240) minutes?: number;
}

export class EmergencyAnswerDto extends CaseAnswerDto {
  @ApiProperty({ format: 'date-time' }) expiresAt!: string;
}

export class OpenedPersonView {
  @ApiProperty({ format: 'uuid' }) personRef!: string;
  @ApiProperty() role!: string;
  /** In an emergency names and contact alone. null: erased, nobody can say any more who it was. */
  @ApiProperty({ type: 'object', additionalProperties: true, nullable: true }) identity!: Identity | null;
}
