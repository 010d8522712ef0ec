import { Injectable } from '@nestjs/common';
import { ALERTS, AttentionCleared, AttentionRaised, dayOf, messageOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { ProfileService } from '../../country/profile.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { openReturnsByCountry } from './affected-returns.queries.js';
import { staleIndicators } from './stale-indicators.js';

/**
 * Raises the stale source alert (AL-22) in two cases. Either every value of an indicator is stale, which makes its dimension unknown
 * everywhere. Or a check of a destination with open returns expires soon, after which no return there can be approved.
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

  /**
   * Raises alerts for stale indicators and clears those of fresh ones. The notification service keeps one alert for each.
   * @returns The codes of the stale indicators.
   */
  async check(): Promise<string[]> {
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
