import { applyDecorators } from '@nestjs/common';
import { IsISO8601, Matches } from 'class-validator';

/** ISO 8601 also knows weeks, days of the year and times of no zone: JavaScript reads the first two as no time, the last in the server's zone. */
const DAY_TIME_AND_OFFSET = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d{1,9})?)?(Z|[+-]\d\d:?\d\d)$/;

/** One moment, the same for everybody: `2027-01-04T20:30:00+04:00`. */
export const IsInstant = (): PropertyDecorator =>
  applyDecorators(
    IsISO8601({ strict: true, strictSeparator: true }),
    Matches(DAY_TIME_AND_OFFSET, { message: '$property must name its day, its time and its offset from UTC' }),
  );
