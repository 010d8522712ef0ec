import { Injectable } from '@nestjs/common';
import { addDays, addDaysTo, dayOf, daysBetween, LetterDue, messageOf } from '@safeguard/contracts';
import { isPartner } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { afterCommit, changesBetween, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, Problem } from '@safeguard/platform';
import { PartnerDirectory } from '../../matching/partner-directory.service.js';
import { partnerAudience, attentionCleared, attentionRaised } from '../../support/support-request/support-messages.js';
import type { CapacityView, CountedView, DaysQueryDto, FreePlacesDto } from './capacity.dto.js';
import {
  lockService,
  markCounted,
  readDays,
  readService,
  setFree,
  setFreeDays,
  shiftFree,
  closeAnsweredQuestions,
  askForStaleCapacity,
} from './capacity.queries.js';
import type { CountedService } from './capacity.queries.js';
import { monthsOf } from '../../matching/free-days.js';
import { ReaffirmationService } from '../../support/support-request/reaffirmation.service.js';

/** The most days that one request can set. */
const MAX_DAYS = 92;
/** A partner is asked again about capacity that has not been updated for this long. */
const RECOUNT_AFTER_DAYS = 14;
const DUE_BATCH = 100;

const capacityKey = (partnerId: string): string => `AL-09:capacity:${partnerId}`;
const notFound = (): Problem => new Problem('not-found', 404, 'The service was not found, or you do not have access to it.');

/** Manages a partner's free places as its coordinator counts them. People unknown to this system use the places too. */
@Injectable()
export class CapacityService {
  constructor(
    private readonly transactions: Transactions,
    private readonly directory: PartnerDirectory,
    private readonly outbox: Outbox,
    private readonly reaffirmations: ReaffirmationService,
    private readonly clock: Clock,
  ) {}

  read(caller: Caller, partnerId: string, serviceId: string, query: DaysQueryDto): Promise<CapacityView> {
    return this.transactions.run(caller, async (tx) => {
      const service = await readService(tx, partnerId, serviceId);
      if (service === undefined) throw notFound();
      const from = query.from ?? dayOf(this.clock.now());
      return this.view(tx, service, from, addDays(from, (query.days ?? 31) - 1));
    });
  }

  /**
   * Sets the free places, from now on or for given days. Reserved places stay reserved.
   * @param isOfToday whether the user saw only today's number. If so, only the difference is applied to later days.
   */
  setFree(
    caller: Caller,
    partnerId: string,
    serviceId: string,
    dto: FreePlacesDto,
    { isOfToday } = { isOfToday: false },
  ): Promise<CapacityView> {
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const today = dayOf(at);
      const service = await lockService(tx, partnerId, serviceId);
      if (service === undefined || !mayUpdateCapacity(caller, service)) throw notFound();
      const { from, to = from, free } = dto;
      checkSpan(dto, today);
      const days = [from ?? today, to ?? addDays(today, 30)] as const;
      const before = await this.view(tx, service, ...days);
      // Refuses the update if the count has changed since the client read it. Otherwise places reserved in the meantime would become free
      // again.
      if (typeof dto.seen === 'number' && dto.seen !== before.days[0]?.free)
        throw new Problem(
          'revision-changed',
          412,
          'The number of free places has changed since you read it. Read it again before updating it.',
        );
      if (isOfToday) {
        await this.reaffirmations.askIfOverbooked(tx, service.serviceId, (before.days[0]?.free ?? free) - free, at);
        await shiftFree(tx, service, free, today, at);
      } else if (from === undefined || to === undefined) await setFree(tx, service.serviceId, free, today, at, caller.machine === true);
      else await setFreeDays(tx, service.serviceId, free, monthsOf(from, to), at);
      // Updates matching at once, so that requests without a partner are matched again.
      afterCommit(tx, () => {
        this.directory.moved([{ serviceId: service.serviceId, units: -free }]);
      });
      const after = await this.view(tx, { ...service, ...(await readService(tx, partnerId, serviceId)) }, ...days);
      const changes = changesBetween(freeByDay(before), freeByDay(after));
      const detail = { serviceId: service.serviceId, free, from: from ?? null, to: to ?? null, changes };
      await recordAudit(tx, { action: 'partner.count', caller, subject: partnerId, detail }, at);
      return after;
    });
  }

  /** Confirms all capacity figures unchanged, so that a coordinator can respond to the capacity reminder with one tap. */
  counted(caller: Caller, partnerId: string): Promise<CountedView> {
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const [partner] = await tx.query<{ organisation: string }[]>('SELECT organisation FROM partner WHERE partner_id = $1', [partnerId]);
      if (partner === undefined || !mayUpdateCapacity(caller, partner)) throw notFound();
      await markCounted(tx, partnerId, at);
      await recordAudit(tx, { action: 'partner.count', caller, subject: partnerId, detail: { unchanged: true } }, at);
      return { countedAt: at };
    });
  }

  /**
   * Asks partners whose capacity has not been updated for 14 days, in the application and by e-mail. Returns the number of partners
   * handled.
   */
  askAgain(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const before = addDaysTo(at, -RECOUNT_AFTER_DAYS);
      const counted = await closeAnsweredQuestions(tx, before, DUE_BATCH);
      const asked = await askForStaleCapacity(tx, before, at, DUE_BATCH);
      await this.outbox.add(tx, [
        ...counted.map(({ partnerId }) => attentionCleared(capacityKey(partnerId), at)),
        ...asked.map(({ partnerId, organisation, byLiaison }) =>
          attentionRaised(
            {
              code: 'AL-09',
              severity: 'info',
              dedupeKey: capacityKey(partnerId),
              caseRef: null,
              country: null,
              audience: partnerAudience({ organisation, byLiaison }),
              reasons: ['capacity', 'reminder'],
            },
            at,
          ),
        ),
        ...asked.flatMap(({ letterId }) => (letterId === null ? [] : [messageOf(LetterDue, { letterId })])),
      ]);
      return counted.length + asked.length;
    });
  }

  private async view(tx: Tx, service: CountedService, from: string, to: string): Promise<CapacityView> {
    const { serviceId, places, countedAt } = service;
    return { serviceId, places, countedAt, days: await readDays(tx, service, from, to) };
  }
}

const freeByDay = ({ days }: CapacityView): Readonly<Record<string, number>> =>
  Object.fromEntries(days.map(({ day, free }) => [day, free]));

function checkSpan({ from, to }: FreePlacesDto, today: string): void {
  const refuse = (pointer: string, rule: string, detail: string): never => {
    throw invalidField(pointer, rule, detail);
  };
  if (from === undefined) {
    if (to !== undefined) refuse('#/from', 'first-day', 'names the first of the days');
    return;
  }
  const last = to ?? from;
  if (from < today) refuse('#/from', 'not-past', 'must not be in the past');
  if (last < from) refuse('#/to', 'after-from', 'must not be before `from`');
  if (daysBetween(from, last) >= MAX_DAYS) refuse('#/to', 'most-days', `at most ${String(MAX_DAYS)} days at once`);
}

/** An operator may update any partner's capacity, and a coordinator only their own organisation's. */
function mayUpdateCapacity(caller: Caller, { organisation }: { readonly organisation: string }): boolean {
  return (isPartner(caller) && caller.organisation === organisation) || caller.roles.includes('operator');
}
