import { Injectable } from '@nestjs/common';
import { Commitments } from '@safeguard/audit';
import { isTimeZone, messageOf, OrganisationCalendarArranged, NOTIFIED_BY_INVITATION, DEFAULT_CALENDAR } from '@safeguard/contracts';
import { mayNameDutyContact } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, changesBetween, lockName, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, FieldProblems, Problem } from '@safeguard/platform';
import { isDeepStrictEqual } from 'node:util';
import { NotificationConfig } from '../notification.config.js';
import { activeCutoff } from '../routing/presence/presence.service.js';
import { subscriptionProblems } from '../routing/subscription/check-subscription.js';
import { hasLongBreak, LONGEST_BREAK_DAYS } from './long-break.js';
import type { ArrangeCalendarDto, CalendarDto, DutyDto, DutyList, NameDutyDto, ReachList } from './organisation.dto.js';
import { calendarsOf, reachOfAll, refusedContacts, writeCalendar } from './organisation.queries.js';
import { DutyContact } from './duty-contact.entity.js';

const timeZoneProblem = (pointer: string) => ({ pointer, rule: 'time-zone', detail: 'must be the IANA name of a time zone' });
const LONG_BREAK = {
  pointer: '#/holidays',
  rule: 'long-break',
  detail: `must leave a working day after at most ${String(LONGEST_BREAK_DAYS)} days`,
};

const differs = <T>(read: Iterable<T> | undefined, stored: Iterable<T>): boolean =>
  !isDeepStrictEqual(new Set(read ?? stored), new Set(stored));

/** Manages an organisation's own settings: its duty contacts and its working days. */
@Injectable()
export class OrganisationService {
  constructor(
    private readonly transactions: Transactions,
    private readonly config: NotificationConfig,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    private readonly commitments: Commitments,
  ) {}

  /** A user who may only be invited to single cases is a guest of the organisation, and may not see its duty contacts. */
  async duty(caller: Caller): Promise<DutyList> {
    if (caller.roles.every((role) => NOTIFIED_BY_INVITATION.includes(role) || role === 'assessor')) return { items: [] };
    const rows = await this.transactions.run(caller, (tx) =>
      tx.getRepository(DutyContact).find({ where: { organisation: caller.organisation }, order: { role: 'ASC', position: 'ASC' } }),
    );
    const items = [...new Set(rows.map((row) => row.role))].map((role) => ({
      role,
      contacts: rows
        .filter((row) => row.role === role)
        .map(({ channel, address, language, timeZone }) => ({ channel, address, language, timeZone })),
    }));
    const refused = await this.transactions.run(caller, (tx) => asSystem(tx, () => refusedContacts(tx, caller.organisation)));
    return { items, ...(refused.length > 0 && { refused }) };
  }

  async reach(): Promise<ReachList> {
    const rows = await this.transactions.run(SYSTEM, (tx) => reachOfAll(tx, activeCutoff(this.clock.now())));
    const countByRole = (roles: readonly string[]): Record<string, number> =>
      Object.fromEntries([...new Set(roles)].map((role) => [role, roles.filter((each) => each === role).length]));
    return { items: rows.map(({ roles, ...row }) => ({ ...row, people: countByRole(roles) })) };
  }

  name(caller: Caller, { role, contacts, replaces }: NameDutyDto): Promise<DutyDto> {
    if (!mayNameDutyContact(caller.roles, role))
      throw new Problem('forbidden', 403, 'Your roles do not allow you to name contacts for this duty.');
    const hasSms = this.config.NOTIFICATION_SMS_URL !== undefined;
    const found = contacts.flatMap(({ channel, address, timeZone }, index) => [
      ...subscriptionProblems({ channel, address }, hasSms).map((each) => ({
        ...each,
        pointer: each.pointer.replace('#', `#/contacts/${index}`),
      })),
      ...(timeZone === undefined || isTimeZone(timeZone) ? [] : [timeZoneProblem(`#/contacts/${index}/timeZone`)]),
    ]);
    if (found.length > 0) throw new FieldProblems(found);
    return this.transactions.answer(caller, async (tx) => {
      const { organisation } = caller;
      const rows = contacts.map(({ language = 'en', timeZone = 'UTC', ...contact }, index) => {
        return { organisation, role, position: index + 1, ...contact, language, timeZone };
      });
      // Serialises reading and replacing with a named lock, because an empty list has no row to lock.
      await lockName(tx, `duty:${organisation}`);
      const duty = tx.getRepository(DutyContact);
      const before = await duty.find({ where: { organisation, role }, order: { position: 'ASC' } });
      const named = before.map(({ address }) => address);
      if (!isDeepStrictEqual(replaces ?? named, named))
        throw new Problem('revision-changed', 412, 'The list has changed since you read it. Reload it and try again.');
      await duty.delete({ organisation, role });
      await duty.insert(rows);
      const auditView = (list: readonly DutyContact[]): object => ({
        contacts: list.map((row) => this.commitments.replaceFields(row, 'address')),
      });
      const detail = { role, changes: changesBetween(auditView(before), auditView(rows)) };
      await recordAudit(tx, { action: 'duty.name', caller, subject: organisation, detail }, this.clock.now());
      return { role, contacts };
    });
  }

  async calendar(caller: Caller): Promise<CalendarDto> {
    const [row] = await this.transactions.run(caller, (tx) => calendarsOf(tx, [caller.organisation]));
    const { timeZone, weekend, holidays } = row ?? DEFAULT_CALENDAR;
    return { timeZone, weekend: [...weekend], holidays: [...holidays].toSorted() };
  }

  arrange(caller: Caller, { replaces, replacesWeekend, replacesTimeZone, ...calendar }: ArrangeCalendarDto): Promise<CalendarDto> {
    if (!isTimeZone(calendar.timeZone)) throw new FieldProblems([timeZoneProblem('#/timeZone')]);
    if (hasLongBreak(calendar)) throw new FieldProblems([LONG_BREAK]);
    return this.transactions.answer(caller, async (tx) => {
      const { timeZone, weekend, holidays } = calendar;
      await lockName(tx, `calendar:${caller.organisation}`);
      const [before] = await calendarsOf(tx, [caller.organisation]);
      // Refuses a stale update, because a lost holiday shortens the objection period by a day.
      const stored = before ?? DEFAULT_CALENDAR;
      if (
        differs(replaces, stored.holidays) ||
        differs(replacesWeekend, stored.weekend) ||
        (replacesTimeZone ?? stored.timeZone) !== stored.timeZone
      )
        throw new Problem('revision-changed', 412, 'The working days have changed since you read them. Reload them and try again.');
      const calendarVersion = await writeCalendar(tx, { organisation: caller.organisation, timeZone, weekend, holidays });
      const message = { organisation: caller.organisation, calendarVersion, timeZone, weekend, holidays };
      await this.outbox.add(tx, [messageOf(OrganisationCalendarArranged, message)]);
      const detail = { changes: changesBetween(before ?? {}, calendar) };
      await recordAudit(tx, { action: 'calendar.arrange', caller, subject: caller.organisation, detail }, this.clock.now());
      return calendar;
    });
  }

  /** Publishes all calendars again, for services that missed the original message. Returns 0, because one round publishes them all. */
  async publishCalendars(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const calendars = await calendarsOf(tx, null);
      await this.outbox.add(
        tx,
        calendars.map((calendar) => messageOf(OrganisationCalendarArranged, calendar)),
      );
      return 0;
    });
  }
}
