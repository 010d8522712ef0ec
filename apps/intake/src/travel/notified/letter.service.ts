import { Injectable } from '@nestjs/common';
import { localTime } from '@safeguard/contracts';
import type { Purpose, ReturnState } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { notFound, seenCase } from '../../case/act/roles-on-case.service.js';
import { decisionWeight } from '../../case/approval-rules/signature-obstacles.js';
import { stillToTell, timeToObject } from '../departure/departure-obstacles.js';
import { DepartureService } from '../departure/departure.service.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { asAtDeparture, deriveState } from '../../case/state/return-state.js';
import type { DerivedState } from '../../case/state/return-state.js';
import { byWeight } from '../../case/state/whose-turn.js';
import { IntakeConfig } from '../../intake.config.js';
import { receptionOf } from '../reception/receivers.js';
import { partnerView } from '../reception/reception.dto.js';
import { ReceptionService } from '../reception/reception.service.js';
import { decisionToTell } from './decision-to-notify.js';
import type { DecisionLetterView, TimeToObjectView } from './letter.dto.js';
import { signaturesOf } from './letter.queries.js';
import { daysToObject, objectionWindowWorkingDays } from './objection-window.js';

/** While the person may travel, or did; in any other state an approval says nothing that could be relied on. */
const HOLDS: readonly ReturnState[] = ['approved', 'departed', 'arrived', 'in-follow-up', 'closed'];

const standsInTheWay = (open: DerivedState['openSafeguards']): string[] =>
  [...open]
    .filter(({ effect }) => effect !== 'advisory')
    .sort(byWeight)
    .map(({ code }) => code);

/** What the letter to the person is written from. Its sentences are the console's, in the language of whoever reads. */
@Injectable()
export class LetterService {
  constructor(
    private readonly transactions: Transactions,
    private readonly states: CaseStateService,
    private readonly departures: DepartureService,
    private readonly vault: IdentityVault,
    private readonly reception: ReceptionService,
    private readonly config: IntakeConfig,
    private readonly clock: Clock,
  ) {}

  /** Recorded with its purpose. `nothing-to-tell` 409 while no decision is complete. */
  async read(caller: Caller, caseRef: string, purpose: Purpose): Promise<DecisionLetterView> {
    const { returnId, signatures, partners, letter } = await this.transactions.run(caller, async (tx) => {
      const { returnId } = await seenCase(tx, caller, caseRef, 'return.read-file');
      const [standing] = await this.states.load(tx, [returnId]);
      if (standing === undefined) throw notFound();
      const now = this.clock.now();
      await recordAudit(tx, { action: 'return.read-file', caller, subject: caseRef, detail: { purpose, what: 'letter' } }, now);
      const told = decisionToTell(standing);
      const { state, reasons, clearance, openSafeguards } = asAtDeparture(standing, deriveState(standing, now));
      // An approval that nobody travelled on, and nobody will, is nothing to rely on: least of all after a removal outside clearance.
      const isVoid = told?.outcome === 'approve' && (standing.departure?.outside ?? state === 'closed');
      if (told === null || state === 'withdrawn' || isVoid)
        throw new Problem('nothing-to-tell', 409, 'There is no complete decision to notify yet.');
      const isSuspended = told.outcome === 'approve' && !HOLDS.includes(state);
      const outcome = told.outcome === 'refuse' ? 'refused' : isSuspended ? 'suspended' : 'approved';
      const letter: Omit<DecisionLetterView, 'reasons' | 'receivedBy' | 'reception'> = {
        outcome,
        decidedAt: told.signedAt.toISOString(),
        // That a new decision waits for its second signature is no cause.
        suspendedBecause: isSuspended ? reasons.filter((reason) => reason !== 'T-06') : [],
        openSafeguards: outcome === 'approved' ? [] : standsInTheWay(openSafeguards),
        objectionWorkingDays: objectionWindowWorkingDays(decisionWeight(standing, told.revision)),
        timeToObject: outcome === 'approved' ? await this.timeToObject(tx, standing, now) : null,
        services: clearance.cover.confirmed,
        monitorContact: this.config.INTAKE_MONITOR_CONTACT ?? null,
      };
      const partners = await this.reception.partners(tx, standing.caseRef);
      return { returnId, signatures: await signaturesOf(tx, returnId, told), partners, letter };
    });
    // After the transaction: the case is not locked while a key service or another one thinks.
    const [texts, listed] = await Promise.all([this.vault.openTexts(returnId, signatures), this.reception.listed(partners)]);
    const { lead, receiving } = receptionOf(listed);
    return {
      ...letter,
      reasons: [...texts.values()].flatMap(({ reasons }) => reasons ?? []),
      receivedBy: lead && partnerView(lead),
      reception: receiving && partnerView(receiving),
    };
  }

  /** As departure itself counts it: what the letter promises is what keeps the person here. */
  private async timeToObject(tx: Tx, standing: CaseSnapshot, now: Date): Promise<TimeToObjectView | null> {
    const record = await this.departures.ownRecordOf(tx, standing);
    const running = timeToObject(standing, record);
    if (running !== null) return { lastDay: running.lastDay, ifToldOn: null, stillToTell: [] };
    // No telling keeps here who has left: a last day to come would be a promise that is broken already.
    if (standing.departure !== null) return null;
    const workingDays = objectionWindowWorkingDays(decisionWeight(standing, standing.approval?.decisionRevision));
    const { lastDay } = daysToObject(now, workingDays, record.calendar);
    return { lastDay, ifToldOn: localTime(now, record.calendar.timeZone).day, stillToTell: stillToTell(standing, record) };
  }
}
