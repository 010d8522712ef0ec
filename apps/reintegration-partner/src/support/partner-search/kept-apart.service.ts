import { Injectable } from '@nestjs/common';
import type { ReturnRelated } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { SupportCaseService } from '../support-request/support-case.service.js';
import { setRemovedRelatives, storedRemovedRelatives, withoutErased } from './kept-apart.queries.js';
import { lockOrReserve } from './matching.queries.js';

/**
 * Keeps a person at risk and a removed relative with different partners (docs/concepts/families.md). Unlike a bar, this is neither
 * announced nor shown, because the name of the excluded partner would tell the relative's side where the person is.
 */
@Injectable()
export class KeptApartService {
  constructor(
    private readonly cases: SupportCaseService,
    private readonly clock: Clock,
  ) {}

  async apply(tx: Tx, messages: readonly ReturnRelated[]): Promise<void> {
    const reports = messages.flatMap(({ caseRef, removedRelatives }) => (removedRelatives ? [{ caseRef, removedRelatives }] : []));
    if (reports.length === 0) return;
    const atRisk = reports.map(({ caseRef }) => caseRef);
    const removed = [...(await storedRemovedRelatives(tx, atRisk)), ...reports.flatMap(({ removedRelatives }) => removedRelatives)];
    await lockOrReserve(tx, await withoutErased(tx, [...atRisk, ...removed]));
    for (const { caseRef, removedRelatives } of reports) await setRemovedRelatives(tx, caseRef, removedRelatives);
    // Handles the people at risk first, so that they get first choice of partner. The relatives' cases are read afterwards.
    for (const caseRefs of [atRisk, removed]) {
      const cases = [...(await this.cases.read(tx, [...new Set(caseRefs)])).values()];
      if (cases.length > 0) await this.cases.replan(tx, cases, this.clock.now());
    }
  }
}
