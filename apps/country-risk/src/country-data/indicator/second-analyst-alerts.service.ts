import { Injectable } from '@nestjs/common';
import { ALERTS, AttentionCleared, AttentionRaised, messageOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { CountryEventService } from '../country-event/country-event.service.js';
import { replaceAlerted, waitingImports, waitingWithdrawals } from './second-analyst.queries.js';

const keyOf = (subject: string): string => `AL-114:${subject}`;

/** A subject is `import:<id>`, `publisher:<id>` or `country:<code>`. */
function alertAbout(subject: string, at: Date): AttentionRaised {
  const [kind = '', id = ''] = subject.split(':');
  const { severity, audience } = ALERTS['AL-114'];
  return messageOf(AttentionRaised, {
    code: 'AL-114',
    severity,
    dedupeKey: keyOf(subject),
    caseRef: null,
    country: kind === 'country' ? id : null,
    dueAt: null,
    audience: audience.map((role) => ({ role })),
    reasons: kind === 'country' ? [] : [kind, id],
    at: at.toISOString(),
  });
}

/** Alerts analysts (AL-114) for as long as a change that makes a place look safer waits for a second analyst. */
@Injectable()
export class SecondAnalystAlerts {
  constructor(
    private readonly transactions: Transactions,
    private readonly events: CountryEventService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  update(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const { added, removed } = await replaceAlerted(tx, [
        ...[...(await waitingImports(tx, at)).keys()].map((id) => `import:${id}`),
        ...(await waitingWithdrawals(tx, at)).map((id) => `publisher:${id}`),
        ...(await this.events.awaitingSecondAnalyst(tx, null)).map((code) => `country:${code}`),
      ]);
      await this.outbox.add(tx, [
        ...added.map((subject) => alertAbout(subject, at)),
        ...removed.map((subject) => messageOf(AttentionCleared, { dedupeKey: keyOf(subject), at: at.toISOString() })),
      ]);
      return 0;
    });
  }
}
