import { ApiProperty } from '@nestjs/swagger';
import { Matches } from 'class-validator';

export class StatisticsQueryDto {
  /** A quarter that is over: its figures do not move, and no two answers overlap. */
  @ApiProperty({ example: '2027-Q1' }) @Matches(/^20\d\d-Q[1-4]$/) quarter!: string;
}

/** null: too few to say (1 to 4), or a rate of fewer than 20. */
class ShareDto {
  @ApiProperty({ nullable: true, type: Number }) total!: number | null;
  @ApiProperty({ nullable: true, type: Number }) count!: number | null;
  @ApiProperty({ nullable: true, type: Number }) rate!: number | null;
}

export class DestinationStatisticsDto {
  @ApiProperty() country!: string;
  /** Cases support was asked for, and those in which a partner confirmed some (M-10). */
  @ApiProperty({ type: ShareDto }) served!: ShareDto;
  /** People who travelled, and those whose arrival was confirmed within T-10 (M-11). */
  @ApiProperty({ type: ShareDto }) metInTime!: ShareDto;
  /** Follow-ups, and those reported within T-12 (M-12). */
  @ApiProperty({ type: ShareDto }) followedInTime!: ShareDto;
  /** Follow-ups, made or not, and those at or before which harm or signs of re-trafficking were told (M-13): the least there was. */
  @ApiProperty({ type: ShareDto }) adverse!: ShareDto;
}

export class DestinationStatisticsList {
  @ApiProperty() quarter!: string;
  @ApiProperty({ isArray: true, type: DestinationStatisticsDto }) items!: readonly DestinationStatisticsDto[];
}
