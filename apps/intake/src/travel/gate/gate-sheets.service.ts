import { Injectable } from '@nestjs/common';
import { purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import { Contacts } from '../../case/contacts/contacts.js';
import { JourneyService } from '../journey/journey.service.js';
import { GateLinks } from './gate-links.service.js';
import { validityOf } from './gate-rules.js';
import type { GateSheetsCancellationView, GateSheetsView } from './gate.dto.js';
import { cancellationsOf, gateFactsOf } from './gate.queries.js';

@Injectable()
export class GateSheets {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly journeys: JourneyService,
    private readonly links: GateLinks,
    private readonly contacts: Contacts,
  ) {}

  /** Issues one sheet for each booked journey. This is audited, because a sheet's link can stop the return. */
  async of(caller: Caller, caseRef: string): Promise<GateSheetsView> {
    const { found } = await this.cases.precheck(caller, { caseRef, right: 'return.gate-check' }, async (tx, snapshot, now) => {
      const { organisation: authority } = snapshot;
      await recordAudit(
        tx,
        { action: 'return.gate-check', caller, subject: snapshot.caseRef, detail: { purpose: purposeOf(caller.roles), what: 'sheet' } },
        now,
      );
      const cancellations = await cancellationsOf(tx, snapshot.returnId);
      const sheets = [];
      for (const { journeyId, ...times } of await this.journeys.timesOf(tx, snapshot)) {
        const { timeZone } = await gateFactsOf(tx, snapshot.returnId, journeyId);
        const { from, until } = validityOf(snapshot, times);
        const path = this.links.pathOf({ authority, caseRef: snapshot.caseRef, journeyId, cancellations });
        sheets.push({ journeyId, path, validFrom: from.toISOString(), validUntil: until.toISOString(), timeZone });
      }
      return { sheets, dutyNumber: this.contacts.dutyNumberOf(authority) ?? null };
    });
    return found;
  }

  /** Invalidates every sheet printed so far. A stop that was placed with one of those sheets remains active. */
  cancel(caller: Caller, caseRef: string): Promise<GateSheetsCancellationView> {
    const right = 'return.gate-check';
    return this.cases.perform(caller, { caseRef, right }, async (tx, snapshot) => {
      if (snapshot.closedAt !== null) throw new Problem('case-ended', 409, 'This case is closed, so its sheets no longer clear anything.');
      const { actId } = await this.acts.record(tx, snapshot, { kind: 'cancel-gate-sheets', caller, right });
      return { result: { actId } };
    });
  }
}
