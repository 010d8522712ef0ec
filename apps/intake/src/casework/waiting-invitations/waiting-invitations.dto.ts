import { IsISO8601, IsOptional, IsString, Length, Matches } from 'class-validator';

/** The invitations that one operator sent on one day. */
export class WaitingInvitationsDto {
  @IsString() @Length(1, 500) invitedBy!: string;
  @Matches(/^\d{4}-\d\d-\d\d$/) day!: string;
  /** When the last waiting invitation expires; absent if no invitation is waiting. */
  @IsOptional() @IsISO8601({ strict: true }) until?: string;
}
