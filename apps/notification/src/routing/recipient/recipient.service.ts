import { Injectable } from '@nestjs/common';
import { isTimeZone } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { changesBetween, recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField } from '@safeguard/platform';
import type { RecipientDto, RecipientView } from './recipient.dto.js';
import { Recipient } from './recipient.entity.js';

/** Manages the caller's notification settings, which apply to all their subscriptions. */
@Injectable()
export class RecipientService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  async read(caller: Caller): Promise<RecipientView> {
    return viewOf(await this.transactions.run(caller, (tx) => lockRecipient(tx, caller)));
  }

  /** Sets the language of a user who has no settings yet. */
  async setInitialLanguage(tx: Tx, { userId, organisation }: Caller, language: Recipient['language']): Promise<void> {
    const recipients = tx.getRepository(Recipient);
    if (!(await recipients.existsBy({ userId, organisation })))
      await recipients.insert({ userId, organisation, language, timeZone: 'UTC' });
  }

  /** Updates the caller's settings. Omitted fields stay unchanged. The change applies only to deliveries created afterwards. */
  change(caller: Caller, dto: RecipientDto): Promise<RecipientView> {
    if (dto.timeZone !== undefined && !isTimeZone(dto.timeZone)) {
      throw invalidField('#/timeZone', 'time-zone', 'must be the IANA name of a time zone');
    }
    return this.transactions.answer(caller, async (tx) => {
      const known = await lockRecipient(tx, caller);
      const { userId, organisation, quietFrom, quietTo } = known;
      const language = dto.language ?? known.language;
      const timeZone = dto.timeZone ?? known.timeZone;
      const row = { userId, organisation, language, timeZone, quietFrom, quietTo, ...quietOf(dto) };
      await tx.getRepository(Recipient).upsert(row, ['userId', 'organisation']);
      await recordAudit(
        tx,
        { action: 'recipient.change', caller, subject: userId, detail: { changes: changesBetween(known, row) } },
        this.clock.now(),
      );
      return viewOf(row);
    });
  }
}

/** Locks and returns the caller's settings, or returns the defaults if none are stored. */
async function lockRecipient(tx: Tx, { userId, organisation }: Caller): Promise<Recipient> {
  const stored = await tx.getRepository(Recipient).findOne({ where: { userId, organisation }, lock: { mode: 'pessimistic_write' } });
  return stored ?? { userId, organisation, language: 'en', timeZone: 'UTC', quietFrom: null, quietTo: null };
}

const minuteOf = (clock: string): number => Number(clock.slice(0, 2)) * 60 + Number(clock.slice(3));
const clockOf = (minute: number): string => `${String(Math.floor(minute / 60)).padStart(2, '0')}:${String(minute % 60).padStart(2, '0')}`;

function quietOf({ quietHours }: RecipientDto): Partial<Recipient> {
  if (quietHours === undefined) return {};
  if (quietHours === null) return { quietFrom: null, quietTo: null };
  return { quietFrom: minuteOf(quietHours.from), quietTo: minuteOf(quietHours.to) };
}

function viewOf({ language, timeZone, quietFrom, quietTo }: Recipient): RecipientView {
  const quietHours = quietFrom === null || quietTo === null ? null : { from: clockOf(quietFrom), to: clockOf(quietTo) };
  return { language, timeZone, quietHours };
}
