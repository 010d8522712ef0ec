import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { COUNTRIES, IsCountryCode, IsRegionCode } from '@safeguard/contracts';
import { IsReasons } from '@safeguard/platform';
import { Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayNotEmpty,
  ArrayUnique,
  IsArray,
  IsIn,
  IsObject,
  IsOptional,
  IsString,
  Length,
  ValidateNested,
} from 'class-validator';
import { WAITING_IMPORT } from '../../country-data/indicator/indicator-import.dto.js';

const FINDINGS = ['none', 'unverified', 'confirmed'] as const;
/** The six treaties of dimension D4. `refugee-convention` means the 1951 Convention or its 1967 Protocol. */
const TREATIES = ['palermo-protocol', 'iccpr', 'cat', 'crc', 'cedaw', 'refugee-convention'] as const;

class SourcedCheckDto {
  @ApiProperty({ description: 'Address or document that was consulted', minLength: 3, maxLength: 300 })
  @IsString()
  @IsReasons(3, 300)
  source!: string;
}
export class EventCheckDto extends SourcedCheckDto {
  @ApiProperty({
    enum: FINDINGS,
    description: '`none`: nothing beyond the events on record, which stay in force. The others enter an event from today',
  })
  @IsIn(FINDINGS)
  finding!: (typeof FINDINGS)[number];
  @ApiPropertyOptional({
    type: [String],
    maxItems: 100,
    description: 'Limits the event to these ISO 3166-2 regions, if the form names one country. Without regions it covers the whole country',
  })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(100)
  @ArrayUnique()
  @IsRegionCode({ each: true })
  regions?: string[];
}
export class TreatyCheckDto extends SourcedCheckDto {
  @ApiProperty({ enum: TREATIES, isArray: true, description: 'Treaties to which the State is not a party; empty: party to all six' })
  @IsArray()
  @ArrayUnique()
  @IsIn(TREATIES, { each: true })
  notPartyTo!: (typeof TREATIES)[number][];
  @ApiPropertyOptional({ description: 'The number of missing treaties in use, as text: needed to lower one that was recorded today' })
  @IsOptional()
  @IsString()
  @Length(1, 60)
  valueSeen?: string;
}

/** Checks made today. Each result applies to every listed country; an omitted check is unchanged. */
export class DestinationChecksDto {
  @ApiProperty({ type: [String], example: ['MD'] })
  @IsArray()
  @ArrayNotEmpty()
  @ArrayMaxSize(COUNTRIES.length)
  @ArrayUnique()
  @IsCountryCode({ each: true })
  countries!: string[];
  @ApiPropertyOptional({ type: EventCheckDto })
  @IsOptional()
  @IsObject()
  @ValidateNested()
  @Type(() => EventCheckDto)
  conflict?: EventCheckDto;
  @ApiPropertyOptional({ type: EventCheckDto })
  @IsOptional()
  @IsObject()
  @ValidateNested()
  @Type(() => EventCheckDto)
  disasters?: EventCheckDto;
  @ApiPropertyOptional({ type: EventCheckDto })
  @IsOptional()
  @IsObject()
  @ValidateNested()
  @Type(() => EventCheckDto)
  unhcrPosition?: EventCheckDto;
  @ApiPropertyOptional({ type: EventCheckDto })
  @IsOptional()
  @IsObject()
  @ValidateNested()
  @Type(() => EventCheckDto)
  suspensionOrders?: EventCheckDto;
  @ApiPropertyOptional({ type: TreatyCheckDto })
  @IsOptional()
  @IsObject()
  @ValidateNested()
  @Type(() => TreatyCheckDto)
  treaties?: TreatyCheckDto;
}

export class RecordedChecksView {
  @ApiProperty() entryId!: string;
  @ApiProperty({ type: [String], description: 'Countries whose profile has a new version' }) changedCountries!: string[];
  @ApiProperty({ type: [String], description: 'Events that the findings entered' }) eventIds!: string[];
  @ApiProperty(WAITING_IMPORT) waitingImportId!: string | null;
}
