import { Injectable } from '@nestjs/common';

/** Where the domain learns what time it is; tests bind an adjustable one. */
export abstract class Clock {
  abstract now(): Date;
}

@Injectable()
export class SystemClock extends Clock {
  now(): Date {
    return new Date();
  }
}
