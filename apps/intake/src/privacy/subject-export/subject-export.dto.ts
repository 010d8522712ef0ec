import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { LANGUAGES } from '@safeguard/pages';
import type { Language } from '@safeguard/pages';
import { CommaSeparated } from '@safeguard/platform';
import { ArrayMaxSize, IsArray, IsIn, IsOptional, IsUUID } from 'class-validator';
import type { Identity } from '../../vault/identity-vault/sealed-values.js';

export class SubjectExportQuery {
  /** Other files that are about the same person, separated by commas: whoever asks has made sure of it. */
  @ApiPropertyOptional({ type: String, example: '0198f0a2-7c1e-7b63-9d55-3f1f2a9c0e11' })
  @IsOptional()
  @CommaSeparated()
  @IsArray()
  @ArrayMaxSize(100)
  @IsUUID(undefined, { each: true })
  also?: string[];

  /** Whose record it is to be: one person of each file that is about several, separated by commas. Nobody is given what is on record of the others. */
  @ApiPropertyOptional({ type: String, example: '0198f0a2-7c1e-7b63-9d55-3f1f2a9c0e12' })
  @IsOptional()
  @CommaSeparated()
  @IsArray()
  @ArrayMaxSize(100)
  @IsUUID(undefined, { each: true })
  persons?: string[];
}

export class ReadableExportQuery extends SubjectExportQuery {
  /** Of the part to read; without it the first of the person's that there is, else English. */
  @ApiPropertyOptional({ enum: LANGUAGES }) @IsOptional() @IsIn(LANGUAGES) language?: Language;
}

export class PersonToCompare {
  @ApiProperty({ format: 'uuid' }) personRef!: string;
  /** Names, birth and numbers, as far as they are known; null: nobody recorded it, or it was erased. */
  @ApiProperty({ type: 'object', additionalProperties: true, nullable: true }) identity!: Omit<Identity, 'contact'> | null;
}

export class FileToCompare {
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  @ApiProperty({ type: [PersonToCompare] }) persons!: readonly PersonToCompare[];
}
