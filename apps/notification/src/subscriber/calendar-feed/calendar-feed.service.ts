import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, newId, Problem } from '@safeguard/platform';
import { AlertService } from '../../alert/alert.service.js';
import { noticeOf } from '../../alert/notice-of.js';
import { NotificationConfig } from '../../notification.config.js';
import { activeCutoff } from '../../routing/presence/presence.service.js';
import { SecretBox } from '../../channel/secret-box.service.js';
import { headline, noticeLines } from '../../text/notice-lines.js';
import { readFeed } from './calendar-feed.queries.js';
import { icsOf } from './ics.js';
import { CalendarFeed } from './calendar-feed.entity.js';

/** Serves alert deadlines to calendar programs, which cannot sign in. Anyone with the URL can read them until it is replaced or revoked. */
@Injectable()
export class CalendarFeedService {
  constructor(
    private readonly transactions: Transactions,
    private readonly alerts: AlertService,
    private readonly secrets: SecretBox,
    private readonly config: NotificationConfig,
    private readonly clock: Clock,
  ) {}

  create(caller: Caller): Promise<{ url: string }> {
    return this.transactions.answer(caller, async (tx) => {
      const feedId = newId();
      const { userId, organisation, roles } = caller;
      const feeds = tx.getRepository(CalendarFeed);
      await feeds.delete({ userId, organisation });
      await feeds.insert({ feedId, userId, organisation, roles, createdAt: this.clock.now() });
      await recordAudit(tx, { action: 'calendar-feed.create', caller, subject: feedId, detail: {} }, this.clock.now());
      return { url: `${this.application}/api/calendar/${this.secrets.token('calendar', feedId)}.ics` };
    });
  }

  end(caller: Caller): Promise<void> {
    return this.transactions.answer(caller, async (tx) => {
      await tx.getRepository(CalendarFeed).delete({ userId: caller.userId, organisation: caller.organisation });
      const { userId: subject } = caller;
      await recordAudit(tx, { action: 'calendar-feed.end', caller, subject, detail: {} }, this.clock.now());
    });
  }

  /** Returns the calendar, which contains only codes, references and times. Every invalid URL gets 404. */
  async read(name: string): Promise<string> {
    const feedId = this.secrets.idOf('calendar', name.replace(/\.ics$/, ''));
    const feed =
      feedId === null ? undefined : await this.transactions.run(SYSTEM, (tx) => readFeed(tx, feedId, activeCutoff(this.clock.now())));
    if (feed === undefined) throw new Problem('not-found', 404, 'There is no such calendar.');
    const { userId, organisation, roles, ...reading } = feed;
    const due = await this.alerts.deadlines({ userId, organisation, roles });
    const deadlines = due.map((alert) => {
      const notice = noticeOf(alert, 'raised');
      const lines = noticeLines(notice, reading).map(([label, value]) => `${label}: ${value}`);
      const { alertId: id, version, at: dueAt } = alert;
      return {
        id,
        version,
        dueAt,
        summary: headline(notice, reading),
        description: lines.join('\n'),
        link: `${this.application}/alerts/${id}`,
      };
    });
    return icsOf(deadlines, this.clock.now());
  }

  private get application(): string {
    return this.config.NOTIFICATION_PUBLIC_URL.replace(/\/$/, '');
  }
}
