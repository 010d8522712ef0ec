import { Injectable } from '@nestjs/common';
import type { Role } from '@safeguard/contracts';
import { isShown, purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { notFound, seenCase } from '../../case/act/roles-on-case.service.js';
import { decisionWeight } from '../../case/approval-rules/signature-obstacles.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { deriveState } from '../../case/state/return-state.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { stillToTell, timeToObject } from '../departure/departure-obstacles.js';
import { DepartureService } from '../departure/departure.service.js';
import { evidenceExpiringBefore } from '../journey/journey-warnings.js';
import { JourneyService } from '../journey/journey.service.js';
import { decisionToTell } from '../notified/decision-to-notify.js';
import { objectionWindowWorkingDays } from '../notified/objection-window.js';
import { partnersToCall, receptionOf, unacceptedLegs } from '../reception/receivers.js';
import type { ListedPartner, ReceiverState } from '../reception/receivers.js';
import { partnerView } from '../reception/reception.dto.js';
import { ReceptionService } from '../reception/reception.service.js';
import type { TravelEventView, TravelProgressView } from './travel-progress.dto.js';
import { travelEvents } from './travel-progress.queries.js';
import type { TravelEventRow } from './travel-progress.queries.js';

const OF_ACTIONS = ['told', 'understood', 'result', 'answer', 'kind', 'outcome', 'personRef'];
const OF_REPORTS = ['condition', 'handoverAccepted', 'cause', 'month', 'adverse', 'notReached', 'stopped'];

/** A counsellor may work for the partner that a report is about, so reports follow the view of the support. */
function detailFor({ detail }: TravelEventRow, roles: readonly Role[]): TravelEventView['detail'] {
  const shown = [...OF_ACTIONS, ...(isShown('return.support', roles) ? OF_REPORTS : [])];
  return Object.fromEntries(Object.entries(detail).filter(([name]) => shown.includes(name)));
}

/** A call counts for the version of the journey that it passed on. */
const wasCalled = ({ partnerId }: ListedPartner, events: readonly TravelEventRow[], [journeyId, version]: [string, number]): boolean =>
  events.some(
    ({ kind, detail, partnerId: called }) =>
      kind === 'call-partner' &&
      called === partnerId &&
      detail['result'] === 'passed-on' &&
      detail['journeyId'] === journeyId &&
      detail['version'] === version,
  );

/** The travel timeline: who did what from the decision to the follow-ups, and who meets the person. */
@Injectable()
export class TravelProgressService {
  constructor(
    private readonly transactions: Transactions,
    private readonly states: CaseStateService,
    private readonly departures: DepartureService,
    private readonly journeys: JourneyService,
    private readonly reception: ReceptionService,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  async read(caller: Caller, caseRef: string): Promise<TravelProgressView> {
    const { standing, roles, rows, serving, answers, partners, mayCall, objection } = await this.transactions.run(caller, (tx) =>
      this.load(tx, caller, caseRef),
    );
    // After the transaction, so that the case is not locked while other services answer.
    const seesPartners = isShown('return.support', roles);
    const reasoned = rows.flatMap(({ actId, sealed }) => (actId === null || sealed === null ? [] : [{ actId, sealed }]));
    const named = rows.flatMap(({ partnerId }) => (partnerId === null || !seesPartners ? [] : [{ partnerId }]));
    const [listed, reporters, booked, texts] = await Promise.all([
      this.reception.listed(seesPartners ? partners : []),
      this.reception.listed(named),
      serving.open(),
      this.vault.openReadableTexts(standing.returnId, isShown('timeline.reasons-of-decisions', roles) ? reasoned : []),
    ]);
    const reception = receptionOf(listed);
    const shown = (partner: ListedPartner) => partnerView(isShown('journey.receiver', roles) ? partner : { ...partner, phone: null });
    const isUnanswered = [...answers.values()].some((answer) => answer !== null && answer !== 'accepted');
    const needsCall = (partner: ListedPartner): boolean =>
      (partner.lead && isUnanswered) || serving.versions.some((version) => !wasCalled(partner, rows, version));
    return {
      events: rows.map((row) => ({
        step: row.step,
        kind: row.kind,
        at: row.at.toISOString(),
        whose: row.whose,
        organisation: row.organisation,
        recordedBy: row.organisation === caller.organisation ? row.recordedBy : null,
        partner: reporters.find(({ partnerId }) => partnerId === row.partnerId)?.name ?? null,
        reasons: texts.get(row.actId ?? '')?.reasons ?? null,
        detail: detailFor(row, roles),
      })),
      objection,
      objectionWorkingDays: objectionWindowWorkingDays(decisionWeight(standing)),
      reception: reception.receiving && shown(reception.receiving),
      lead: reception.lead && shown(reception.lead),
      journeys: booked.map(({ journeyId, version, legs, departsAt }) => {
        const answer = answers.get(journeyId) ?? null;
        const expiringEvidence = standing.departure === null ? evidenceExpiringBefore(standing, new Date(departsAt)) : [];
        return { journeyId, version, answer, unacceptedLegs: unacceptedLegs(legs, reception, answer), expiringEvidence };
      }),
      toCall: (mayCall ? partnersToCall(reception) : []).filter(needsCall).map((partner) => ({ ...shown(partner), lead: partner.lead })),
    };
  }

  private async load(tx: Tx, caller: Caller, caseRef: string) {
    const { returnId, roles } = await seenCase(tx, caller, caseRef, 'return.read');
    const [standing] = await this.states.load(tx, [returnId]);
    if (standing === undefined) throw notFound();
    const now = this.clock.now();
    await recordAudit(tx, { action: 'return.read', caller, subject: caseRef, detail: { purpose: purposeOf(roles), what: 'travel' } }, now);
    const { departure } = standing;
    const decision = decisionToTell(standing);
    const serving = await this.journeys.serving(tx, returnId, departure?.journeyId);
    const answers = new Map<string, ReceiverState | null>();
    for (const [journeyId] of serving.versions) answers.set(journeyId, await this.reception.stateOf(tx, returnId, journeyId));
    const approved = decision?.outcome === 'approve' ? await this.sinceApproval(tx, standing, now) : { objection: null, mayCall: false };
    const rows = await travelEvents(tx, returnId, decision, [...answers.keys()], departure);
    return { standing, roles, rows, serving, answers, partners: await this.reception.partners(tx, standing.caseRef), ...approved };
  }

  private async sinceApproval(tx: Tx, standing: CaseSnapshot, now: Date) {
    const record = await this.departures.ownRecordOf(tx, standing);
    const period = timeToObject(standing, record);
    const { state } = deriveState(standing, now);
    return {
      objection: {
        lastDay: period?.lastDay ?? null,
        endsAt: period?.end.toISOString() ?? null,
        stillToTell: stillToTell(standing, record),
      },
      mayCall: (state === 'approved' || state === 'departed') && (await this.reception.mayKnowWhoComes(tx, standing.returnId)),
    };
  }
}
