import { createHash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { FACTS } from '@safeguard/contracts';
import type { FactName, Facts } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { CaseActService } from '../../case/act/case-act.service.js';
import { notFound, seenCase } from '../../case/act/roles-on-case.service.js';
import { isLeftOn } from '../departure/journey-obstacles.js';
import { namedInEmergency } from '../emergency-access/emergency-access.service.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { Contact, Identity, PersonName } from '../../vault/identity-vault/sealed-values.js';
import { JourneyService } from '../journey/journey.service.js';
import type { ToldJourney } from '../journey/journey.service.js';
import type { ReceiverState } from '../reception/receivers.js';
import { ReceptionService } from '../reception/reception.service.js';
import { deriveState } from '../../case/state/return-state.js';
import { handoverRefusals } from './handover-refusals.js';
import { handedDeparture, handedDiversion, handoverFile } from './handover.queries.js';
import type { HandedDeparture, HandoverFile, SealedDiversion } from './handover.queries.js';

export interface HandedPerson {
  readonly personRef: string;
  readonly role: string;
  readonly relation: string | null;
  readonly ageBand: string;
  readonly names: readonly PersonName[];
  readonly contact: Contact | null;
}

export interface OtherReceiver {
  readonly journeyId: string;
  readonly state: ReceiverState;
}

/** Name, contact, arrival and what was confirmed; no papers, no proceedings, no history (docs/concepts/support.md). */
export interface Handover {
  readonly caseRef: string;
  readonly extent: string;
  readonly persons: readonly HandedPerson[];
  readonly languages: readonly string[];
  /** What happened to the person, in codes, for her or his care: only with CN-04. */
  readonly history: Facts | null;
  readonly services: readonly string[];
  readonly journeys: readonly ToldJourney[];
  readonly otherReceivers: readonly OtherReceiver[];
  readonly diversion: { readonly place: string | null; readonly scheduledArrivalAt: string } | null;
}

/** What may be handed over, still sealed. */
interface Handed {
  readonly file: HandoverFile;
  readonly extent: string;
  readonly journeys: () => Promise<ToldJourney[]>;
  readonly otherReceivers: readonly OtherReceiver[];
  readonly returnId: string;
  /** When she left outside clearance: nobody is to wait for a journey that she cannot be on. */
  readonly removedAt: Date | null;
  readonly diversion: SealedDiversion | null;
}

/**
 * That she has spoken against her traffickers is a statement, which no partner is told (docs/concepts/support.md): it is what they take
 * revenge for.
 */
const isForCare = (name: string): boolean =>
  name in FACTS && FACTS[name as FactName].code.startsWith('F-TX-') && name !== 'gaveInformation';

/** Facts of the trafficking experience (F-TX). */
function historyOf({ facts, historyConsented }: HandoverFile): Facts | null {
  if (!historyConsented) return null;
  return Object.fromEntries(Object.entries(facts).filter(([name]) => isForCare(name)));
}

/** What the leading partner is told once the person may travel; contact data is read here and copied nowhere (docs/concepts/support.md). */
@Injectable()
export class HandoverService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly journeys: JourneyService,
    private readonly reception: ReceptionService,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /** `not-found` 404, `not-leading` 403, `handover-closed` 409. Every access, also a refused one, is in the audit. */
  async read(caller: Caller, caseRef: string): Promise<Handover> {
    const outcome = await this.transactions.run(caller, (tx) => this.readIn(tx, caller, caseRef));
    if (outcome instanceof Problem) throw outcome; // after the commit: the refused access stays recorded
    const { file, extent, journeys, removedAt } = outcome;
    // After it, too: the case is not locked while a key service thinks.
    return {
      caseRef,
      extent,
      persons: await this.open(file),
      languages: file.languages,
      history: historyOf(file),
      services: file.services,
      journeys: (await journeys())
        .filter((journey) => removedAt === null || isLeftOn(journey, removedAt))
        .map((journey) => ({ ...journey, returns: [caseRef] })),
      otherReceivers: outcome.otherReceivers,
      diversion: await this.openDiversion(outcome),
    };
  }

  /** What `read` would hand over now, null for nothing, and whom an emergency would name. Opens no name. `not-found` 404. */
  extent(
    caller: Caller,
    caseRef: string,
  ): Promise<{ readonly extent: string | null; readonly inEmergency: string[]; readonly receiverAwaited: boolean }> {
    return this.transactions.run(caller, async (tx) => {
      const { returnId, state } = await seenCase(tx, caller, caseRef, 'handover.read');
      const file = await handoverFile(tx, returnId, caller.organisation);
      if (file.leads === null) throw notFound();
      const isOpen = this.refusal(file, state) === null;
      const handed = isOpen ? await this.extentOf(tx, file, returnId, await handedDeparture(tx, returnId)) : null;
      return {
        extent: handed?.extent ?? null,
        receiverAwaited: handed?.otherReceivers.some((each) => each.state === 'awaited') ?? false,
        inEmergency: await namedInEmergency(tx, returnId),
      };
    });
  }

  private async readIn(tx: Tx, caller: Caller, caseRef: string): Promise<Handed | Problem> {
    const standing = await this.cases.lock(tx, caller, { caseRef, right: 'handover.read' }); // nobody suspends or closes the case while it is judged
    const file = await handoverFile(tx, standing.returnId, caller.organisation);
    const now = this.clock.now();
    const refusal = this.refusal(file, deriveState(standing, now).state);
    await recordAudit(
      tx,
      {
        action: 'handover.read',
        caller,
        subject: caseRef,
        detail: { purpose: 'arrival-and-follow-up', revision: standing.revision, outcome: refusal === null ? 'read' : refusal.slug },
      },
      now,
    );
    if (refusal !== null) return refusal;
    const { returnId, departure } = standing;
    const removedAt = departure?.outside === true ? departure.departedAt : null;
    return { file, returnId, removedAt, ...(await this.extentOf(tx, file, returnId, departure)) };
  }

  /** Of which parts a handover consists, the way she comes among them, and nothing of what they say; with what was read for it. */
  private async extentOf(
    tx: Tx,
    { persons, historyConsented }: HandoverFile,
    returnId: string,
    departure: HandedDeparture | null,
  ): Promise<Pick<Handed, 'extent' | 'journeys' | 'otherReceivers' | 'diversion'>> {
    const { versions, open } = await this.journeys.serving(tx, returnId, departure?.journeyId);
    const diversion = departure && (await handedDiversion(tx, returnId, departure.departureId));
    // Sealed anew with every correction.
    const parts = persons.map(({ personRef, sealed }) => `${personRef} ${sealed?.toString('base64') ?? 'unnamed'}`).sort();
    const extent = createHash('sha256')
      .update(JSON.stringify([parts, historyConsented, versions, departure?.departureId, diversion?.actId]))
      .digest('hex');
    const otherReceivers: OtherReceiver[] = [];
    for (const [journeyId] of versions) {
      const state = await this.reception.stateOf(tx, returnId, journeyId);
      if (state !== null) otherReceivers.push({ journeyId, state });
    }
    return { extent, journeys: open, otherReceivers, diversion };
  }

  private async openDiversion({ returnId, diversion }: Handed): Promise<Handover['diversion']> {
    if (diversion === null) return null;
    const place = (await this.vault.openTexts(returnId, [diversion])).get(diversion.actId)?.place ?? null;
    return { place, scheduledArrivalAt: diversion.scheduledArrivalAt.toISOString() };
  }

  private refusal(file: HandoverFile, state: Parameters<typeof handoverRefusals>[0]): Problem | null {
    if (file.leads === null) return notFound();
    if (!file.leads) return new Problem('not-leading', 403, 'Only the lead partner may read the handover.');
    const reasons = handoverRefusals(state, file, file.persons);
    return reasons.length === 0
      ? null
      : new Problem('handover-closed', 409, 'The name and contact details are not available to you at present.', { reasons });
  }

  private async open({ persons }: HandoverFile): Promise<HandedPerson[]> {
    const vault = await this.vault.openPersons(persons.map(({ personRef }) => personRef));
    return persons.map(({ personRef, role, relation, ageBand, sealed }) => {
      const identity: Identity = sealed === null ? {} : vault.open(`person:${personRef}`, sealed);
      return { personRef, role, relation, ageBand, names: identity.names ?? [], contact: identity.contact ?? null };
    });
  }
}
