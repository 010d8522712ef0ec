import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { recordAudit, SYSTEM } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { isInvented } from '../../country/invented-values.js';
import { ProfileService } from '../../country/profile.service.js';
import { staleOn } from '../../country/staleness.js';
import { ReportedEventService } from '../country-event/reported-event.service.js';
import { canonicalJson } from '../../rulebook/canonical.js';
import type { DestinationRules } from '../../rulebook/rulebook-content.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { refused, RefusedImport } from './import-format.js';
import type { ParsedEdition } from './import-format.js';
import { deletePreview, isImportSuperseded, lockImport, readImport } from './indicator-import.queries.js';
import type { StoredImport } from './indicator-import.queries.js';
import { IndicatorImportService, whyTooOld } from './indicator-import.service.js';
import { indicatorRules } from './indicator-value.js';
import { countsAsCheck, checkValuesOf } from './feed-checks.js';
import { digestOfLowered } from './lowered-levels.js';
import type { ReadEdition } from './reading.service.js';
import { splitEdition } from './split-edition.js';

/** An import from a feed that waits for an analyst. */
export interface WaitingImport {
  readonly importId: string;
  readonly since: Date;
  readonly countries: readonly string[];
}

const isEmpty = ({ values, flags }: ParsedEdition): boolean => values.length + flags.length === 0;

/** Serialises the content that an analyst decides on, without the dates that change with every fetch. */
const contentOf = ({ values, flags }: ParsedEdition): string =>
  canonicalJson(
    [
      ...values.map(({ country, region, indicator, value }) => canonicalJson([country, region, indicator, value])),
      ...flags.map(({ country, flag, key, value }) => canonicalJson([country, flag, key, value])),
    ].sort(),
  );

function refuseExpired({ values }: ParsedEdition, rules: DestinationRules, today: string): void {
  const indicators = indicatorRules(rules);
  const expiries = values.map(({ indicator, referenceEnd }) => staleOn(referenceEnd, indicators.get(indicator)?.staleAfterMonths ?? 0));
  if (expiries.length > 0 && expiries.every((day) => day <= today))
    throw refused('file', 'alive', 'every value has expired: the publisher offers no current edition');
}

/**
 * Imports data that the service fetched from a feed. Data showing higher or unchanged risk is applied, and the rest becomes a preview for
 * an analyst.
 */
@Injectable()
export class FetchedImportService {
  constructor(
    private readonly imports: IndicatorImportService,
    private readonly profiles: ProfileService,
    private readonly events: ReportedEventService,
    private readonly rulebooks: RulebookService,
    private readonly clock: Clock,
  ) {}

  /**
   * @param waitingId The source's import that was waiting before this fetch.
   * @returns The id of the import that is waiting now, or null.
   * @throws RefusedImport if the edition has expired or is older than an applied one.
   */
  async importFetched(tx: Tx, source: string, { parsed, checksum }: ReadEdition, waitingId: string | null): Promise<string | null> {
    // Locks the import before the profiles, in the same order as an analyst who applies it.
    const waiting = waitingId === null ? undefined : await lockImport(tx, waitingId);
    const now = this.clock.now();
    const { destination } = (await this.rulebooks.inForce(tx)).content;
    refuseExpired(parsed, destination, dayOf(now));
    const outdated = await whyTooOld(tx, source, parsed);
    if (outdated.length > 0) throw new RefusedImport(outdated);

    const profiles = await this.profiles.all(tx);
    const superseded = await isImportSuperseded(tx, { source, importId: newId(), parsed });
    const events = await this.events.differences(tx, { source, events: parsed.flags, isOvertaken: superseded });
    const fetched = { ...parsed, fetchedAt: now.toISOString() };
    const inUse = (country: string) => (profiles.get(country)?.indicators ?? []).filter((value) => !isInvented(value));
    const { automatic, held } = splitEdition(fetched, inUse, events, destination, dayOf(now));

    if (!isEmpty(automatic) || (countsAsCheck(automatic, superseded) && checkValuesOf(automatic, source, profiles).length > 0)) {
      const { importId } = await this.imports.store(tx, source, { parsed: automatic, checksum }, SYSTEM.userId);
      // Check again under the profile locks that this part lowers no level, whatever an analyst entered meanwhile.
      await this.imports.applyIn(tx, SYSTEM, importId, { loweredSeen: digestOfLowered([]) });
    }
    return this.hold(tx, source, { parsed: held, checksum }, waiting);
  }

  /** Returns the waiting import, or null if an analyst has applied it. */
  async waiting(tx: Tx, importId: string | null): Promise<WaitingImport | null> {
    const stored = importId === null ? undefined : await readImport(tx, importId);
    if (stored?.status !== 'previewed') return null;
    const countries = new Set([...stored.parsed.values, ...stored.parsed.flags].map(({ country }) => country));
    return { importId: stored.importId, since: stored.previewedAt, countries: [...countries].sort() };
  }

  /**
   * Keeps one preview for each feed. An outdated preview is deleted, so that nobody can apply lower risk levels that the publisher has
   * withdrawn.
   */
  private async hold(tx: Tx, source: string, held: ReadEdition, waiting: StoredImport | undefined): Promise<string | null> {
    if (waiting?.status === 'previewed') {
      const isSame = contentOf(waiting.parsed) === contentOf(held.parsed);
      if (isSame && (await whyTooOld(tx, source, waiting.parsed)).length === 0) return waiting.importId;
      await deletePreview(tx, waiting.importId);
    }
    if (isEmpty(held.parsed)) return null;
    const { importId } = await this.imports.store(tx, source, held, SYSTEM.userId);
    const detail = { source, checksum: held.checksum, values: held.parsed.values.length, events: held.parsed.flags.length };
    await recordAudit(tx, { action: 'indicator.preview', caller: SYSTEM, subject: importId, detail }, this.clock.now());
    return importId;
  }
}
