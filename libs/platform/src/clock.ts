import { Injectable } from '@nestjs/common';

/** The domain's source of time. Tests bind an adjustable one. */
export abstract class Clock {
  abstract now(): Date;
}

@Injectable()
export class SystemClock extends Clock {
  now(): Date {
    return new Date();
  }
}
