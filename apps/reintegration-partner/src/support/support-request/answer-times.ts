import { addHours, addWorkingDays } from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';
import type { ServiceCatalogue } from '../../catalogue/service-catalogue.js';

export interface AnswerTimes {
  readonly remindAt: Date;
  readonly answerDueAt: Date;
}

/** T-04: until when a partner is to answer what it is asked now, and when it is reminded, in its own working days. */
export function answerTimes(at: Date, { timers }: Pick<ServiceCatalogue, 'timers'>, calendar: OrganisationCalendar): AnswerTimes {
  const { remindWorkingDays, answerWorkingDays } = timers.answer;
  return { remindAt: addWorkingDays(at, remindWorkingDays, calendar), answerDueAt: addWorkingDays(at, answerWorkingDays, calendar) };
}

const URGENT_HOURS = { remind: 2, answer: 4 };

/** For an urgent request in the host country, by the clock. */
export const urgentAnswerTimes = (at: Date): AnswerTimes => ({
  remindAt: addHours(at, URGENT_HOURS.remind),
  answerDueAt: addHours(at, URGENT_HOURS.answer),
});
