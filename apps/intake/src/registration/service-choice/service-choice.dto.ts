import { ApiProperty, OmitType } from '@nestjs/swagger';
import { SERVICE_CODES } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { IsIn } from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';

export const SERVICE_CHOICES = ['accepted', 'declined-after-counselling', 'undecided'] as const;
export type ServiceChoice = (typeof SERVICE_CHOICES)[number];

/** The choice is attributed to the person, regardless of who records it. */
export class ServiceChoiceDto extends OmitType(ActDto, ['whose']) {
  @ApiProperty({ enum: SERVICE_CODES }) @IsIn(SERVICE_CODES) service!: ServiceCode;
  /** The person's choice. */
  @ApiProperty({ enum: SERVICE_CHOICES }) @IsIn(SERVICE_CHOICES) choice!: ServiceChoice;
}
