import { Injectable } from '@nestjs/common';
import { ALERTS, AttentionRaised, messageOf } from '@safeguard/contracts';
import type { ReturnDeparted, ReturnReopened } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock, roundedUp } from '@safeguard/platform';
import type { IncidentsView } from './country.dto.js';
import {
  countIncidents,
  fillCountries,
  clearLaterDestinations,
  insertDepartures,
  insertReports,
  hasDestinationNamedLater,
  hasHarmReport,
  lockIncidents,
} from './incident.queries.js';
import type { HarmReport, IncidentCount } from './incident.queries.js';

/** Builds the alert key from the rounded count that the profile shows, because one alert per case would reveal the exact count. */
const keyOf = ({ country, latestQuarter, cases }: IncidentCount): string => `AL-42:${country}:${latestQuarter}:${String(roundedUp(cases))}`;

/**
 * Counts reports of harm after returns, per destination (docs/concepts/follow-up.md). A report is one partner's statement, so it is stored
 * outside the profile versions and no review reads it. An analyst decides what follows from it.
 */
@Injectable()
export class IncidentService {
  constructor(
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async of(tx: Tx, country: string, day: string): Promise<IncidentsView> {
    const found = (await countIncidents(tx, day)).find((count) => count.country === country);
    return { casesUpTo: roundedUp(found?.cases ?? 0), latestQuarter: found?.latestQuarter ?? null };
  }

  /** Records departures. A removal may be recorded after the harm that followed it. */
  async recordDepartures(tx: Tx, departures: readonly ReturnDeparted[]): Promise<void> {
    await lockIncidents(tx);
    const caseRefs = departures.map(({ caseRef }) => caseRef);
    const before = (await hasHarmReport(tx, caseRefs)) ? await countIncidents(tx) : null;
    await insertDepartures(tx, departures);
    await fillCountries(tx, caseRefs);
    if (before !== null) await this.alertOnNewIncidents(tx, before);
  }

  /** Fills in the destination of a removal, which may become known only afterwards. */
  async recordRevisions(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (!(await hasDestinationNamedLater(tx, caseRefs))) return;
    await lockIncidents(tx);
    const before = await countIncidents(tx);
    await fillCountries(tx, caseRefs);
    await this.alertOnNewIncidents(tx, before);
  }

  /**
   * Undoes a wrong destination. A plan made after the person came back may arrive before the reopening message, and be mistaken for the
   * removal's destination.
   */
  async recordReopenings(tx: Tx, reopenings: readonly ReturnReopened[]): Promise<void> {
    await lockIncidents(tx);
    await clearLaterDestinations(tx, reopenings);
  }

  async recordHarm(tx: Tx, reports: readonly HarmReport[]): Promise<void> {
    if (reports.length === 0) return;
    await lockIncidents(tx);
    const before = await countIncidents(tx);
    await insertReports(tx, reports);
    await this.alertOnNewIncidents(tx, before);
  }

  private async alertOnNewIncidents(tx: Tx, before: readonly IncidentCount[]): Promise<void> {
    const isNew = (now: IncidentCount): boolean =>
      !before.some((then) => then.country === now.country && (then.cases >= now.cases || keyOf(then) === keyOf(now)));
    const { severity, audience } = ALERTS['AL-42'];
    const alerts = (await countIncidents(tx)).filter(isNew).map((count) =>
      messageOf(AttentionRaised, {
        code: 'AL-42',
        severity,
        dedupeKey: keyOf(count),
        caseRef: null,
        country: count.country,
        dueAt: null,
        audience: audience.map((role) => ({ role })),
        reasons: [],
        at: this.clock.now().toISOString(),
      }),
    );
    await this.outbox.add(tx, alerts);
  }
}
