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
  forgetLaterPlans,
  insertDepartures,
  insertReports,
  isAnyNamedLater,
  isAnyReported,
  lockIncidents,
} from './incident.queries.js';
import type { HarmReport, IncidentCount } from './incident.queries.js';

/** What the profile shows: an alert for each case would count them one by one. */
const keyOf = ({ country, latestQuarter, cases }: IncidentCount): string => `AL-42:${country}:${latestQuarter}:${String(roundedUp(cases))}`;

/**
 * Harm after a return marks the destination (docs/concepts/follow-up.md). A mark is one partner's word and stands beside the versions of
 * the profile: no review reads it. What follows from it is for an analyst to say.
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

  /** A removal may be put on record after the harm that followed it. */
  async noteDepartures(tx: Tx, departures: readonly ReturnDeparted[]): Promise<void> {
    await lockIncidents(tx);
    const caseRefs = departures.map(({ caseRef }) => caseRef);
    const before = (await isAnyReported(tx, caseRefs)) ? await countIncidents(tx) : null;
    await insertDepartures(tx, departures);
    await fillCountries(tx, caseRefs);
    if (before !== null) await this.tellWhatIsNew(tx, before);
  }

  /** Where she was removed to may become known only afterwards. */
  async noteRevisions(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (!(await isAnyNamedLater(tx, caseRefs))) return;
    await lockIncidents(tx);
    const before = await countIncidents(tx);
    await fillCountries(tx, caseRefs);
    await this.tellWhatIsNew(tx, before);
  }

  /** A plan made since she is back may have overtaken word of that, and was then taken for where she had been removed to. */
  async noteReopenings(tx: Tx, reopenings: readonly ReturnReopened[]): Promise<void> {
    await lockIncidents(tx);
    await forgetLaterPlans(tx, reopenings);
  }

  async noteHarm(tx: Tx, reports: readonly HarmReport[]): Promise<void> {
    if (reports.length === 0) return;
    await lockIncidents(tx);
    const before = await countIncidents(tx);
    await insertReports(tx, reports);
    await this.tellWhatIsNew(tx, before);
  }

  private async tellWhatIsNew(tx: Tx, before: readonly IncidentCount[]): Promise<void> {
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
