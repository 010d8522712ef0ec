import { ApiProperty, ApiPropertyOptional, OmitType, PartialType, PickType } from '@nestjs/swagger';
import { IsCountryCode, IsRegionCode } from '@safeguard/contracts';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsDefined,
  IsOptional,
  IsString,
  IsUUID,
  Length,
  Matches,
  ValidateNested,
} from 'class-validator';

const LOCAL_TIME = /^20\d\d-\d\d-\d\dT\d\d:\d\d$/;

export class LegContactDto {
  @ApiProperty({ maxLength: 120 })
  @IsString()
  @Length(1, 120)
  name!: string;

  @ApiProperty({ maxLength: 120 })
  @IsString()
  @Length(1, 120)
  organisation!: string;

  @ApiProperty({ example: '+1 555 0100' })
  @Matches(/^\+?[0-9][0-9 ()/-]{4,30}$/)
  phone!: string;

  @ApiPropertyOptional({
    maxLength: 400,
    description:
      'Why this contact receives the person instead of the confirming partner. The lead partner reads it, and must accept the contact before departure.',
  })
  @IsOptional()
  @IsString()
  @Length(3, 400)
  reason?: string;
}

export class LegDto {
  @ApiProperty({ maxLength: 80 })
  @IsString()
  @Length(1, 80)
  from!: string;

  @ApiProperty({ example: 'AT' })
  @IsCountryCode()
  fromCountry!: string;

  @ApiProperty({ maxLength: 80 })
  @IsString()
  @Length(1, 80)
  to!: string;

  /** The last leg must end in the reviewed destination, and earlier legs in reviewed transit countries. */
  @ApiProperty({ example: 'TR' })
  @IsCountryCode()
  toCountry!: string;

  /** Required on the last leg if a region was reviewed. A stop without a region may lie in any place of risk in its country. */
  @ApiPropertyOptional({ example: 'TR-34' })
  @IsOptional()
  @IsRegionCode()
  toRegion?: string;

  /** Local time at the place of departure, as on the ticket. */
  @ApiProperty({ example: '2026-05-04T22:00' })
  @Matches(LOCAL_TIME)
  departsLocal!: string;

  @ApiProperty({ example: 'Europe/Vienna' })
  @IsString()
  @Length(3, 60)
  departsZone!: string;

  @ApiProperty({ example: '2026-05-05T01:20' })
  @Matches(LOCAL_TIME)
  arrivesLocal!: string;

  @ApiProperty({ example: 'Europe/Istanbul' })
  @IsString()
  @Length(3, 60)
  arrivesZone!: string;

  @ApiProperty({ maxLength: 80 })
  @IsString()
  @Length(1, 80)
  carrier!: string;

  /** Who receives the person at the end of this leg. */
  @ApiProperty({ type: LegContactDto })
  @IsDefined()
  @ValidateNested()
  @Type(() => LegContactDto)
  contact!: LegContactDto;
}

export class ReceiverView {
  @ApiProperty() organisation!: string;
  /** Null for users who need not call the receiver, and in responses that require no purpose. */
  @ApiProperty({ type: String, nullable: true }) name!: string | null;
  @ApiProperty({ type: String, nullable: true }) phone!: string | null;
  /** Why this contact receives the person instead of the confirming partner. Shown with the name and number. */
  @ApiPropertyOptional() reason?: string;
}

export class LegView extends OmitType(LegDto, ['contact'] as const) {
  @ApiProperty({ type: ReceiverView }) contact!: ReceiverView;
}

export class JourneyDto {
  @ApiProperty({ type: [LegDto] })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(12)
  @ValidateNested({ each: true })
  @Type(() => LegDto)
  legs!: LegDto[];

  /** The returns on the journey, such as a family or a charter group. */
  @ApiProperty({ type: [String] })
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(200)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  returns!: string[];
}

export class JourneyChangeDto extends PartialType(JourneyDto) {
  /** Stored in the history of every return concerned, where only officers can read it. */
  @ApiPropertyOptional({ maxLength: 400 })
  @IsOptional()
  @IsString()
  @Length(1, 400)
  reason?: string;

  @ApiPropertyOptional({
    description: 'Confirms that the contacts were checked and are correct for every traveller. Clears `met-by-another`.',
  })
  @IsOptional()
  @IsBoolean()
  confirmsContacts?: boolean;
}

export class JourneyCancellationDto extends PickType(JourneyChangeDto, ['reason'] as const) {
  /** A return that did not travel when the journey left. The journey is cancelled for this return only. */
  @ApiPropertyOptional({ format: 'uuid' })
  @IsOptional()
  @IsUUID()
  noShow?: string;
}
