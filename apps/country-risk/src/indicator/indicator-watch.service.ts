import { Injectable } from '@nestjs/common';
import { ALERTS, AttentionCleared, AttentionRaised, dayOf, messageOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { ProfileService } from '../country/profile.service.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { openReturnsByCountry } from './affected-returns.queries.js';
import { staleIndicators } from './stale-indicators.js';

/**
 * AL-22: an indicator of which every value has gone stale, so that its dimension is unknown everywhere, or a look at a destination of open
 * returns that ends soon: from that day on nobody is approved for it.
 */
@Injectable()
export class IndicatorWatchService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Says which are stale and which no longer are; notification keeps one alert for each. @returns the codes of the stale ones. */
  async look(): Promise<string[]> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const { destination } = (await this.rulebooks.inForce(tx)).content;
      const profiles = await this.profiles.all(tx);
      const destinations = [...(await openReturnsByCountry(tx, [...profiles.keys()])).keys()];
      const { stale, fresh } = staleIndicators(profiles, destination, dayOf(at), destinations);
      const { severity, audience } = ALERTS['AL-22'];
      await this.outbox.add(tx, [
        ...stale.map((indicator) =>
          messageOf(AttentionRaised, {
            code: 'AL-22',
            severity,
            dedupeKey: `AL-22:${indicator}`,
            caseRef: null,
            country: null,
            dueAt: null,
            audience: audience.map((role) => ({ role })),
            reasons: [indicator.slice(0, 40)],
            at: at.toISOString(),
          }),
        ),
        ...fresh.map((indicator) => messageOf(AttentionCleared, { dedupeKey: `AL-22:${indicator}`, at: at.toISOString() })),
      ]);
      return stale;
    });
  }
}
