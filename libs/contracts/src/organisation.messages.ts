import { ArrayMaxSize, IsArray, IsIn, IsInt, IsString, Length, Min } from 'class-validator';
import { Message } from './message.js';
import { IsDay } from './validators.js';

/** An organisation's working calendar, as it configured it. It is republished every hour, so that a consumer that missed it catches up. */
export class OrganisationCalendarArranged extends Message {
  static readonly type: string = 'organisation.calendar-arranged';
  static subjectOf(message: OrganisationCalendarArranged): string {
    return message.organisation;
  }
  @IsString() @Length(1, 64) organisation!: string;
  /** The highest version wins. */
  @IsInt() @Min(1) calendarVersion!: number;
  /** IANA name. */
  @IsString() @Length(1, 64) timeZone!: string;
  /** 1 Monday … 7 Sunday. */
  @IsArray() @ArrayMaxSize(6) @IsIn([1, 2, 3, 4, 5, 6, 7], { each: true }) weekend!: number[];
  /** The organisation's own days off, and the public holidays of its place. */
  @IsArray() @ArrayMaxSize(700) @IsDay({ each: true }) holidays!: string[];
}
