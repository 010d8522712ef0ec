import { ApiProperty, PickType } from '@nestjs/swagger';
import { ReadableExportQuery } from '../subject-export/subject-export.dto.js';

export class ReferralExportQuery extends PickType(ReadableExportQuery, ['language']) {}

export class ReferralAccessEntryView {
  @ApiProperty({ description: 'Its number in the audit log' }) entry!: string;
  @ApiProperty({ format: 'date-time' }) at!: string;
  @ApiProperty({ example: 'referral.read' }) action!: string;
  @ApiProperty() actor!: string;
  @ApiProperty() organisation!: string;
  @ApiProperty({ type: [String] }) roles!: readonly string[];
}

export class ReferralAccessLogView {
  @ApiProperty({ type: [ReferralAccessEntryView], description: 'Newest first' }) items!: readonly ReferralAccessEntryView[];
  @ApiProperty({ type: String, nullable: true }) nextCursor!: string | null;
}
