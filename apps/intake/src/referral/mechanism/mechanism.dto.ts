import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { DISQUALIFICATION_GROUNDS, FACTS, REFERRER_KINDS } from '@safeguard/contracts';

const TEXT_OR_NULL = { type: String, nullable: true } as const;

class MechanismDurationView {
  @ApiProperty({ example: '30d', description: 'In hours (h), working days (wd), days (d), months (m) or years (y)' }) default!: string;
  @ApiPropertyOptional() child?: string;
  @ApiPropertyOptional() detained?: string;
}
const DURATION_OR_NULL = { type: MechanismDurationView, nullable: true } as const;

class MechanismBodyView {
  @ApiProperty() id!: string;
  @ApiProperty() title!: string;
  @ApiProperty({ enum: FACTS.identifyingBody.values }) kind!: string;
  @ApiProperty({ type: Number, nullable: true, description: 'Set for a panel' }) members!: number | null;
  @ApiProperty({ type: Number, nullable: true }) quorum!: number | null;
  @ApiProperty({ ...TEXT_OR_NULL, description: 'null: the body has no accounts and answers by link or on paper' })
  organisation!: string | null;
}

class MechanismStepView {
  @ApiProperty() id!: string;
  @ApiProperty() title!: string;
  @ApiProperty({ type: [String], description: 'Any of these bodies may decide' }) by!: readonly string[];
  @ApiProperty({ description: 'A step, or `referral`' }) after!: string;
  @ApiProperty(DURATION_OR_NULL) within!: MechanismDurationView | null;
  @ApiProperty(DURATION_OR_NULL) notBefore!: MechanismDurationView | null;
  @ApiProperty({ ...TEXT_OR_NULL, enum: ['reasonable-grounds', 'confirmed'] }) gives!: string | null;
  @ApiProperty({ type: [String] }) consults!: readonly string[];
  @ApiProperty() needsCooperation!: boolean;
  @ApiProperty(DURATION_OR_NULL) permit!: MechanismDurationView | null;
  @ApiProperty() isGrantedOnSilence!: boolean;
}

class MechanismReflectionView {
  @ApiProperty({ description: 'A step, or `referral`' }) from!: string;
  @ApiProperty() minimum!: MechanismDurationView;
  @ApiProperty(TEXT_OR_NULL) until!: string | null;
  @ApiProperty({ description: 'Whether it is also a statutory period for departure, which can be shortened' }) isDeparturePeriod!: boolean;
}

class MechanismReviewView {
  @ApiProperty() by!: string;
  @ApiProperty() within!: MechanismDurationView;
}

class MechanismRemedyView {
  @ApiProperty({ enum: ['criminal', 'civil', 'labour', 'state-fund', 'assets'] }) route!: string;
  @ApiProperty(TEXT_OR_NULL) limit!: string | null;
  @ApiProperty({ ...TEXT_OR_NULL, description: 'An earlier limit that may still apply to some claims' }) formerLimit!: string | null;
}

export class MechanismView {
  @ApiProperty() id!: string;
  @ApiProperty() title!: string;
  @ApiProperty({ example: 'GB' }) state!: string;
  @ApiProperty({ example: 'Europe/London' }) timeZone!: string;
  @ApiProperty() digest!: string;
  @ApiProperty({ description: 'The body that owns the files' }) keeper!: string;
  @ApiProperty({ type: String, nullable: true, description: 'The keeper’s telephone number for referrers' }) dutyNumber!: string | null;
  @ApiProperty({ type: [MechanismBodyView] }) bodies!: readonly MechanismBodyView[];
  @ApiProperty({ enum: REFERRER_KINDS, isArray: true }) referrers!: readonly string[];
  @ApiProperty({ type: [MechanismStepView] }) steps!: readonly MechanismStepView[];
  @ApiProperty() reflection!: MechanismReflectionView;
  @ApiProperty() review!: MechanismReviewView;
  @ApiProperty({ enum: DISQUALIFICATION_GROUNDS, isArray: true, description: 'The grounds that national law has' })
  disqualification!: readonly string[];
  @ApiProperty({ type: [MechanismRemedyView] }) remedies!: readonly MechanismRemedyView[];
  @ApiProperty({ type: [String], example: ['reflection', 'steps.final.within'], description: 'Values not checked against a legal text' })
  unverified!: readonly string[];
  @ApiProperty({ type: [String] }) sources!: readonly string[];
}

export class MechanismListView {
  @ApiProperty({ type: [MechanismView], description: 'Empty where referrals are switched off' }) items!: readonly MechanismView[];
  @ApiProperty({ type: [String], description: 'The States for which a mechanism ships, in use or not' }) shippedStates!: readonly string[];
}
