import { ApiProperty } from '@nestjs/swagger';

class ObjectionPeriodView {
  @ApiProperty() workingDays!: number;
  /** The first day after the period, by the authority's calendar. */
  @ApiProperty({ type: String, format: 'date' }) firstDay!: string;
}

export class ObjectionPeriodsView {
  @ApiProperty({ type: ObjectionPeriodView }) usual!: ObjectionPeriodView;
  /** The longer objection period, for a child, a high or critical risk, or a waived safeguard. */
  @ApiProperty({ type: ObjectionPeriodView }) long!: ObjectionPeriodView;
}
