import { ApiProperty } from '@nestjs/swagger';
import { SERVICE_CODES } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { ReceivingPartnerView } from '../reception/reception.dto.js';
import { NOTIFIED_PARTIES } from './notified.dto.js';
import type { NotifiedParty } from './notified.dto.js';

export const TOLD_OUTCOMES = ['approved', 'suspended', 'refused'] as const;

/** Whole working days of the authority after the day on which the last of those was told who have to be. */
export class TimeToObjectView {
  @ApiProperty({ type: String, format: 'date' }) lastDay!: string;
  /** Today, where somebody has still to be told: the last day is then that of telling them today. */
  @ApiProperty({ type: String, format: 'date', nullable: true }) ifToldOn!: string | null;
  /** For whom the time to object waits; `guardian` wherever a child travels or may, also with its parent. */
  @ApiProperty({ enum: NOTIFIED_PARTIES, isArray: true }) stillToTell!: readonly NotifiedParty[];
}

export class DecisionLetterView {
  @ApiProperty({ enum: TOLD_OUTCOMES }) outcome!: (typeof TOLD_OUTCOMES)[number];
  @ApiProperty({ type: String, format: 'date-time' }) decidedAt!: string;
  /** Of everybody who signed, in their words. */
  @ApiProperty({ type: [String] }) reasons!: readonly string[];
  /** Codes of what suspended the approval; empty while it stands. */
  @ApiProperty({ type: [String] }) suspendedBecause!: readonly string[];
  /** Codes of the safeguards that stand in the way of the return, the weightiest first; none of one that is approved. */
  @ApiProperty({ type: [String] }) openSafeguards!: readonly string[];
  /** T-08: working days from being told in which nobody travels and the person can object. */
  @ApiProperty() objectionWorkingDays!: number;
  /** The last day on which nobody may make the person travel; null where the return is not approved, or they left without one. */
  @ApiProperty({ type: TimeToObjectView, nullable: true }) timeToObject!: TimeToObjectView | null;
  /** Confirmed for the planned dates. */
  @ApiProperty({ enum: SERVICE_CODES, isArray: true, enumName: 'ServiceCode' }) services!: readonly ServiceCode[];
  /** The partner that leads the support at the destination. */
  @ApiProperty({ type: ReceivingPartnerView, nullable: true }) receivedBy!: ReceivingPartnerView | null;
  /** The partner that confirmed reception. The journey letter always names it. */
  @ApiProperty({ type: ReceivingPartnerView, nullable: true }) reception!: ReceivingPartnerView | null;
  /** How to reach the independent monitor; null if the installation has not set it. Leave it out of the journey letter. */
  @ApiProperty({ type: String, nullable: true }) monitorContact!: string | null;
}
