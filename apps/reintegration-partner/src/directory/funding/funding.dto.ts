import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsCountryCode } from '@safeguard/contracts';
import { IsInt, IsISO4217CurrencyCode, IsOptional, IsString, Length, Max, Min } from 'class-validator';

/** Who pays a partner for one case, the ceiling, the funded months and the payment period. */
export class FundingTermsDto {
  /** If absent, the terms apply to every country that has no specific terms. */
  @ApiPropertyOptional() @IsOptional() @IsCountryCode() country?: string;
  /** The payer's name as partners know it, such as an authority or a fund. */
  @ApiProperty({ maxLength: 160 }) @IsString() @Length(1, 160) payer!: string;
  @ApiProperty({ example: 'EUR' }) @IsISO4217CurrencyCode() currency!: string;
  /** The most that is paid for all services of one case together, in whole units of the currency. */
  @ApiProperty({ minimum: 1 }) @IsInt() @Min(1) @Max(100_000_000) most!: number;
  /** The number of months after arrival for which costs are paid. */
  @ApiProperty({ minimum: 1, maximum: 36 }) @IsInt() @Min(1) @Max(36) months!: number;
  /** The number of days from invoice to payment. */
  @ApiProperty({ minimum: 0, maximum: 180 }) @IsInt() @Min(0) @Max(180) paidWithinDays!: number;
}

export class FundingTermsList {
  @ApiProperty({ isArray: true, type: FundingTermsDto }) items!: readonly FundingTermsDto[];
}
