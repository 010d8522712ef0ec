import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import type { Signer } from '@safeguard/messaging';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, newId, Problem } from '@safeguard/platform';
import type { IndicatorValue } from '../../country/dimension-level.js';
import { ProfileService } from '../../country/profile.service.js';
import { SecondAnalystService } from '../../country/second-analyst.service.js';
import { canonicalJson, digestOf } from '../../rulebook/canonical.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import type { ParsedEdition, ParsedValue } from './import-format.js';
import { lockImport, storePreview } from './indicator-import.queries.js';
import { loweringValues } from './lowered-levels.js';
import { clearRequest, requestSecondAnalyst, waitingImports } from './second-analyst.queries.js';

/** Holds back values that would lower a level. Whether uploaded or typed, they wait as an import until a second analyst applies it. */
@Injectable()
export class LoweringService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly secondAnalyst: SecondAnalystService,
    private readonly clock: Clock,
  ) {}

  /** Returns the values that need a second analyst. Call it under the profile locks. */
  async among<Value extends ParsedValue & IndicatorValue>(tx: Tx, values: readonly Value[]): Promise<ReadonlySet<Value>> {
    const now = this.clock.now();
    const { destination } = (await this.rulebooks.inForce(tx)).content;
    const ofCountry = new Map(values.map(({ country }) => [country, [] as Value[]]));
    for (const value of values) ofCountry.get(value.country)?.push(value);
    const profiles = await this.profiles.compose(tx, [...ofCountry.keys()], now);
    return new Set(
      profiles.flatMap((profile) => loweringValues(profile, ofCountry.get(profile.country ?? '') ?? [], destination, dayOf(now))),
    );
  }

  /** Stores the values as a new import that waits for a second analyst, and returns its id. */
  async hold(tx: Tx, caller: AccessContext & Signer, source: string, checksum: string, parsed: ParsedEdition): Promise<string> {
    const importId = newId();
    // The id is part of the digest, so that the same values can be held again after an earlier import of them was applied.
    const parsedDigest = digestOf(canonicalJson([importId, parsed]));
    await storePreview(tx, { importId, source, checksum, parsedDigest, parsed }, caller.userId, this.clock.now());
    await this.request(tx, caller, importId);
    return importId;
  }

  async request(tx: Tx, caller: AccessContext & Signer, importId: string): Promise<void> {
    const at = this.clock.now();
    await requestSecondAnalyst(tx, importId, caller, at);
    await recordAudit(tx, { action: 'indicator.hold', caller, subject: importId, detail: {} }, at);
  }

  waiting(tx: Tx): Promise<ReadonlyMap<string, Signer>> {
    return waitingImports(tx, this.clock.now());
  }

  /**
   * Returns the first analyst if the import waits for a second analyst, and rejects a caller who is the same person. Call it before taking
   * any lock.
   */
  async firstAnalystBefore(caller: Caller, importId: string): Promise<Signer | undefined> {
    const first = (await this.transactions.run(SYSTEM, (tx) => this.waiting(tx))).get(importId);
    if (first !== undefined) await this.secondAnalyst.require(first, caller);
    return first;
  }

  /** Rejects a waiting import. One analyst is enough, because rejecting keeps the higher levels. */
  reject(caller: Caller, importId: string): Promise<void> {
    return this.transactions.answer(caller, async (tx) => {
      const stored = await lockImport(tx, importId);
      if (stored === undefined) throw new Problem('not-found', 404, 'There is no such import.');
      if (stored.status === 'applied') throw new Problem('already-applied', 409, 'This import has already been applied.');
      await clearRequest(tx, importId);
      await recordAudit(tx, { action: 'indicator.reject', caller, subject: importId, detail: {} }, this.clock.now());
    });
  }
}
