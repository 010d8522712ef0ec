import { ApiProperty } from '@nestjs/swagger';
import { HOST_SERVICES, IsRegionCode } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { ArrayMaxSize, ArrayNotEmpty, IsArray, IsInt, Max, Min } from 'class-validator';
import { Day, Field, Flag, OPTIONAL, SomeOf } from '../fields.dto.js';
import { ReferralIdentityBody } from '../form/referral-form.dto.js';
import { ASSISTANCE_STATES } from './assistance.js';

export class AssistanceRequestDto {
  @Day({ description: 'The first day of service: today or later' }) from!: string;
  @Day({ description: 'The last day of service, at most 180 days after the first' }) until!: string;

  @SomeOf(HOST_SERVICES, {
    optional: true,
    description: 'Left out: shelter or care placement, health check, counselling, legal aid, caseworker',
  })
  @ArrayNotEmpty()
  services?: ServiceCode[];

  @Flag({ optional: true, description: 'Partners must answer within four hours' }) urgent?: boolean;

  @Field(
    { optional: true, description: 'Left out: only partners that serve the whole country' },
    { type: String, example: 'BE-BRU' },
    IsRegionCode(),
  )
  region?: string;

  @Field(
    { optional: true, description: 'Regions where the person is in danger' },
    { type: [String], maxItems: 200 },
    IsArray(),
    ArrayMaxSize(200),
    IsRegionCode({ each: true }),
  )
  excludedPlaces?: string[];

  @Field(OPTIONAL, { type: Number, minimum: 0, maximum: 20, description: 'Children who stay with the person' }, IsInt(), Min(0), Max(20))
  children?: number;
}

class AssistanceTermsView {
  @ApiProperty({ format: 'date' }) from!: string;
  @ApiProperty({ format: 'date' }) until!: string;
  @ApiProperty({ enum: HOST_SERVICES, isArray: true }) services!: readonly ServiceCode[];
  @ApiProperty() urgent!: boolean;
}

class AssistanceProviderView {
  @ApiProperty({ format: 'uuid' }) partnerId!: string;
  @ApiProperty() organisation!: string;
  @ApiProperty() name!: string;
  @ApiProperty({ enum: HOST_SERVICES, isArray: true }) services!: readonly ServiceCode[];
}

class AssistanceView extends AssistanceTermsView {
  @ApiProperty({ format: 'uuid' }) assistanceId!: string;
  @ApiProperty({ type: String, nullable: true, example: 'SR-000123' }) number!: string | null;
  @ApiProperty({ enum: ASSISTANCE_STATES }) state!: string;
  @ApiProperty({ type: String, format: 'date-time' }) requestedAt!: Date;
  @ApiProperty({ type: String, nullable: true }) region!: string | null;
  @ApiProperty({ type: [String] }) excludedPlaces!: readonly string[];
  @ApiProperty() children!: number;
  @ApiProperty({ type: [AssistanceProviderView] }) providers!: readonly AssistanceProviderView[];
  @ApiProperty({ enum: HOST_SERVICES, isArray: true, description: 'No suitable partner is left to ask' })
  nobodyFor!: readonly ServiceCode[];
  @ApiProperty({ description: 'A confirmation was withdrawn and has not been replaced' }) lost!: boolean;
}

export class AssistanceListView {
  @ApiProperty({ type: [AssistanceView], description: 'Newest first. Empty for a monitor' }) items!: readonly AssistanceView[];
  @ApiProperty({ example: 'BE' }) country!: string;
  @ApiProperty({ description: 'CN-02 is given, so confirming partners can read name and contact' }) sharesContact!: boolean;
  @ApiProperty({ type: AssistanceTermsView, nullable: true, description: 'For a counsellor: the usual next request' })
  proposal!: AssistanceTermsView | null;
}

export class AssistedPersonView {
  @ApiProperty({ type: ReferralIdentityBody, description: 'Names and contact only' }) person!: object;
}
