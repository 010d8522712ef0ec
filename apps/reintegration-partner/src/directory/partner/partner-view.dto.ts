import { ApiProperty, ApiPropertyOptional, PartialType } from '@nestjs/swagger';
import { SERVICE_CODES } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { PartnerFields } from './partner.dto.js';

class PlaceViewDto {
  @ApiProperty({ format: 'uuid' }) placeId!: string;
  @ApiProperty() country!: string;
  @ApiProperty({ isArray: true, type: String, description: 'Empty: the whole country' }) regions!: readonly string[];
  @ApiPropertyOptional({ isArray: true, type: String, description: 'Only for the operator and the partner itself' })
  premises?: readonly string[];
  @ApiProperty() label!: string;
}

class ProposedPlaceDto {
  @ApiProperty({ format: 'uuid' }) placeId!: string;
  @ApiProperty({ isArray: true, type: String }) premises!: readonly string[];
}

class ProposedChangeDto extends PartialType(PartnerFields) {
  @ApiPropertyOptional({
    isArray: true,
    type: ProposedPlaceDto,
    description: 'Until it is agreed, old and new districts count; first ones do not',
  })
  places?: readonly ProposedPlaceDto[];
}

export class PartnerViewDto extends PartnerFields {
  @ApiProperty({ format: 'uuid' }) partnerId!: string;
  @ApiProperty() organisation!: string;
  @ApiProperty({ description: 'For `If-Match`' }) version!: number;
  @ApiProperty({
    isArray: true,
    type: String,
    example: ['not-vetted', 'no-data-protection-agreement'],
    description: 'What keeps it from being asked today: the open points of its vetting. Empty: it may be asked',
  })
  obstacles!: readonly string[];
  @ApiProperty({ description: 'One operator has vetted it, and it waits for the second' }) vettedOnce!: boolean;
  @ApiProperty({
    nullable: true,
    type: ProposedChangeDto,
    description:
      'What one operator wants changed of a partner that is or was vetted: a second one agrees with `status: vetted` and nothing else',
  })
  proposed!: ProposedChangeDto | null;
  @ApiProperty({ description: 'Whether the word that waits for a second operator is yours; says nothing while none waits' })
  firstWordIsYours!: boolean;
  @ApiProperty({ format: 'date', nullable: true, type: String, description: 'The first of its dates that ends' })
  standsUntil!: string | null;
  @ApiProperty({ isArray: true, type: PlaceViewDto }) places!: readonly PlaceViewDto[];
}
export class ChangedPartnerDto extends PartnerViewDto {
  @ApiPropertyOptional({
    isArray: true,
    type: String,
    description: 'Fields in which a machine, or a change of status, would widen the trust: that much of them is neither taken nor proposed',
  })
  notTaken?: readonly string[];
}
export class PartnerListDto {
  @ApiProperty({ isArray: true, type: PartnerViewDto }) items!: readonly PartnerViewDto[];
  /** Absent on the last page. */
  @ApiPropertyOptional() nextCursor?: string;
}

export class ServiceViewDto {
  @ApiProperty({ format: 'uuid' }) serviceId!: string;
  @ApiProperty({ format: 'uuid' }) placeId!: string;
  @ApiProperty() country!: string;
  @ApiProperty({ enum: SERVICE_CODES }) code!: ServiceCode;
  @ApiProperty() title!: string;
  @ApiProperty({ example: 'bed-night', description: 'What places are counted in' }) unit!: string;
  @ApiProperty({ description: 'Usual number of units of a day, of shelter of a night' }) places!: number;
  @ApiProperty({ isArray: true, type: String, description: 'Empty: open to all' }) genders!: readonly string[];
  @ApiProperty() mixed!: boolean;
  @ApiProperty({ isArray: true, type: String, description: 'Groups it cannot take' }) excludes!: readonly string[];
  @ApiProperty() active!: boolean;
  @ApiProperty({ format: 'date-time', type: String }) capacityConfirmedAt!: Date;
  @ApiProperty({ description: 'For `If-Match`' }) version!: number;
}
export class ServiceListDto {
  @ApiProperty({ isArray: true, type: ServiceViewDto }) items!: readonly ServiceViewDto[];
}

class WantedPartnerDto {
  @ApiProperty() country!: string;
  @ApiProperty({ nullable: true, type: String }) region!: string | null;
  @ApiProperty({ enum: SERVICE_CODES, isArray: true }) services!: readonly ServiceCode[];
  @ApiProperty({ description: 'Planned returns that wait for somebody' }) waiting!: number;
  @ApiProperty({ format: 'date', description: 'The first day on which one of them is to travel' }) earliest!: string;
}
export class WantedPartnerListDto {
  @ApiProperty({ isArray: true, type: WantedPartnerDto }) items!: readonly WantedPartnerDto[];
}
