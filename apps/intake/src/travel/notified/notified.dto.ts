import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { isLanguageCode } from '@safeguard/contracts';
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsISO8601,
  IsOptional,
  IsString,
  Length,
  ValidateBy,
} from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';

export const NOTIFIED_PARTIES = ['person', 'representative', 'guardian'] as const;
export type NotifiedParty = (typeof NOTIFIED_PARTIES)[number];

/** The person and the representative were told of the decision: starts T-08. */
export class NotifiedDto extends ActDto {
  /** Who was told. */
  @ApiProperty({ enum: NOTIFIED_PARTIES, isArray: true })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(3)
  @ArrayUnique()
  @IsIn(NOTIFIED_PARTIES, { each: true })
  told!: NotifiedParty[];

  /** ISO 639 code of the language it was said in; one the person understands. */
  @ApiProperty({ example: 'fr' })
  @ValidateBy({
    name: 'isLanguageCode',
    validator: { validate: isLanguageCode, defaultMessage: () => '$property must be an ISO 639 code' },
  })
  language!: string;

  @ApiProperty()
  @IsBoolean()
  understood!: boolean;

  /** Register number or initials-free reference of the interpreter, where there was one. */
  @ApiPropertyOptional({ maxLength: 100 })
  @IsOptional()
  @IsString()
  @Length(1, 100)
  interpreter?: string;

  /** A written copy was handed over. */
  @ApiProperty()
  @IsBoolean()
  copyHandedOver!: boolean;

  /** Of the letter that was explained: 412 where another decision has taken its place, which needs no new revision. */
  @ApiPropertyOptional({ format: 'date-time' })
  @IsOptional()
  @IsISO8601({ strict: true })
  decidedAt?: string;
}

export class NotifiedAnswerDto extends ActAnswerDto {
  /**
   * The last day of the time to object (T-08). null: none runs, since somebody has still to be told, it was not understood, it was told
   * only while the return was on hold, or the decision is a refusal.
   */
  @ApiProperty({ type: String, format: 'date', nullable: true }) lastDayToObject!: string | null;
  /** For whom the time to object waits; `guardian` wherever a child travels or may, also with its parent. */
  @ApiProperty({ enum: NOTIFIED_PARTIES, isArray: true }) stillToTell!: readonly NotifiedParty[];
}
