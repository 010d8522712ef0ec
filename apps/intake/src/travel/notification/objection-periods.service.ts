import { Injectable } from '@nestjs/common';
import { nextDay, DEFAULT_CALENDAR } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import type { ObjectionPeriodsView } from './objection-periods.dto.js';
import { ownCalendar } from './objection-periods.queries.js';
import { objectionPeriodFrom } from './objection-window.js';

/** Lets a form flag travel dates that leave no time for the objection period (T-08), before there is a case. */
@Injectable()
export class ObjectionPeriodsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  async fromToday(caller: Caller): Promise<ObjectionPeriodsView> {
    const calendar = (await this.transactions.run(caller, ownCalendar)) ?? DEFAULT_CALENDAR;
    const period = (workingDays: number) => ({
      workingDays,
      firstDay: nextDay(objectionPeriodFrom(this.clock.now(), workingDays, calendar).lastDay),
    });
    const { usual, long } = PROCESS_RULES.objectionPeriod;
    return { usual: period(usual), long: period(long) };
  }
}
