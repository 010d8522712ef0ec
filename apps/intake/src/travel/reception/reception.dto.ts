import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, IsInt, IsOptional, IsString, IsUUID, Length, Min } from 'class-validator';
import { RECEIVER_ANSWERS } from './receivers.js';

export const CALL_RESULTS = ['passed-on', 'not-reached'] as const;
export type CallResult = (typeof CALL_RESULTS)[number];

export class AboutJourneyDto {
  @ApiProperty({ format: 'uuid' }) @IsUUID() journeyId!: string;
  /** As last read. The response is 412 if the journey has changed since. */
  @ApiProperty({ minimum: 1 }) @IsInt() @Min(1) version!: number;
}

export class ReceiverAnswerDto extends AboutJourneyDto {
  @ApiProperty({ enum: RECEIVER_ANSWERS }) @IsIn(RECEIVER_ANSWERS) answer!: (typeof RECEIVER_ANSWERS)[number];
}

export class PartnerCallDto extends AboutJourneyDto {
  @ApiProperty({ format: 'uuid' }) @IsUUID() partnerId!: string;
  @ApiProperty({ enum: CALL_RESULTS }) @IsIn(CALL_RESULTS) result!: CallResult;

  /** Who took the call. Required with `passed-on`, and stored encrypted. */
  @ApiPropertyOptional({ maxLength: 120 })
  @IsOptional()
  @IsString()
  @Length(1, 120)
  spokeTo?: string;

  /** The lead partner's answer, if the journey names another receiver. */
  @ApiPropertyOptional({ enum: RECEIVER_ANSWERS })
  @IsOptional()
  @IsIn(RECEIVER_ANSWERS)
  receiver?: (typeof RECEIVER_ANSWERS)[number];
}

export class ReceivingPartnerView {
  @ApiProperty({ format: 'uuid' }) partnerId!: string;
  @ApiProperty() organisation!: string;
  /** As the directory of partners has it; null while nobody answers there. */
  @ApiProperty({ type: String, nullable: true }) name!: string | null;
  /** From the directory. null if it has none, and for readers who see no contact numbers. */
  @ApiProperty({ type: String, nullable: true }) phone!: string | null;
}

export const partnerView = ({ partnerId, organisation, name, phone }: ReceivingPartnerView) => ({
  partnerId,
  organisation,
  name,
  phone,
});
