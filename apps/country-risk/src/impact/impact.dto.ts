import { ApiProperty } from '@nestjs/swagger';
import { SAFEGUARD_EFFECTS } from '@safeguard/contracts';
import type { SafeguardEffect } from '@safeguard/contracts';
import { IsIn, IsOptional, IsString, IsUUID, Length, Matches } from 'class-validator';
import type { Weight } from '../rulebook/rulebook-content.js';
import { ChangeImpactView } from './change-impact.dto.js';
import type { RuleChange } from './change-rule.js';
import type { ImpactPortion, SafeguardImpact } from './impact.js';

const WEIGHTS = ['grave', 'major', 'minor'] as const;

/** One rule of the core, said otherwise. */
export class RuleChangeDto implements RuleChange {
  @ApiProperty({ example: 'SG-22' }) @IsString() @Matches(/^(SG|RF)-\d{2}$/) code!: string;
  /** Conditions of a safeguard, in the notation of the rulebook. */
  @ApiProperty({ required: false }) @IsOptional() @IsString() @Length(1, 2000) applies?: string;
  @ApiProperty({ required: false }) @IsOptional() @IsString() @Length(1, 2000) met?: string;
  @ApiProperty({ required: false, enum: SAFEGUARD_EFFECTS }) @IsOptional() @IsIn(SAFEGUARD_EFFECTS) effect?: SafeguardEffect;
  /** Condition of a factor. */
  @ApiProperty({ required: false }) @IsOptional() @IsString() @Length(1, 2000) condition?: string;
  @ApiProperty({ required: false, enum: WEIGHTS }) @IsOptional() @IsIn(WEIGHTS) weight?: Weight;
  /** `next` of the portion before; left out: from the first return on. */
  @ApiProperty({ required: false, format: 'uuid' }) @IsOptional() @IsUUID() after?: string;
}

class SafeguardImpactView implements SafeguardImpact {
  @ApiProperty() code!: string;
  @ApiProperty({ description: 'Returns for which it stands and did not' }) gained!: number;
  @ApiProperty({ description: 'Returns for which it stood and would not' }) lost!: number;
  @ApiProperty({ description: 'Returns for which it stands with another effect, standing or need of services' }) changed!: number;
}
/** What a changed rule does to one portion of the open returns: counts, rounded up to fives, that add up over the portions, and no case. */
export class ImpactView extends ChangeImpactView implements ImpactPortion {
  @ApiProperty({ description: 'Open returns looked at' }) open!: number;
  @ApiProperty({ description: 'Of them those that come out otherwise' }) affected!: number;
  @ApiProperty({ type: [SafeguardImpactView] }) safeguards!: readonly SafeguardImpactView[];
  @ApiProperty({ type: Object, additionalProperties: { type: 'number' }, example: { 'standard → high': 5 } })
  levels!: Readonly<Record<string, number>>;
  @ApiProperty({ type: String, nullable: true, description: 'Where the next portion begins; null: that was all' }) next!: string | null;
}
